package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfiguredOptionsTest {
  private static List<String> missing(List<String> files, String... options) {
    return ConfiguredOptions.read(files).missing(List.of(options));
  }

  @Test
  void leavesOutWhatTheSettingsContain() {
    String settings =
        """
        kubelet-arg: [max-pods=50, enforce-node-allocatable=none]
        disable-network-policy: true
        flannel-backend: "none"
        """;
    assertThat(
            missing(
                List.of(settings),
                "--kubelet-arg=max-pods=50",
                "--kubelet-arg=max-pods=60",
                "--kubelet-arg=enforce-node-allocatable=none",
                "--disable-network-policy=true",
                "--flannel-backend=none",
                "--disable=traefik"))
        .containsExactly("--kubelet-arg=max-pods=60", "--disable=traefik");
  }

  @Test
  void aLaterFileReplacesAnEarlierOneOrAddsToIt() {
    List<String> files =
        List.of("disable: traefik\nnode-label: [a=b]\n", "disable: [coredns]\nnode-label+: [c=d]");
    assertThat(
            missing(
                files,
                "--disable=traefik",
                "--disable=coredns",
                "--node-label=a=b",
                "--node-label=c=d"))
        .containsExactly("--disable=traefik");
  }

  @Test
  void aDamagedFileHasNoOptions() {
    assertThat(missing(List.of("", "{", "disable: traefik"), "--disable=traefik")).isEmpty();
  }
}
