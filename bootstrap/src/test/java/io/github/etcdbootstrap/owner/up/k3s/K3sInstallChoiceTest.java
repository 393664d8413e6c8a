package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class K3sInstallChoiceTest {
  private static final K3sNode ONE =
      server("one", "--disable", "traefik", "--node-label", "a=b", "--tls-san", "k3s.home.lan");
  private static final K3sNode TWO =
      server("two", "--disable", "traefik", "--node-label", "a=b", "--node-ip", "192.168.7.12");

  private static K3sNode server(String name, String... options) {
    return new K3sNode(
        name,
        "",
        K3sVersion.read(ModelFleets.K3S_VERSION),
        Stream.concat(Stream.of("server", "--token", "********"), Stream.of(options)).toList(),
        true);
  }

  private static K3sInstallChoice of(String typed, K3sNode... nodes) {
    return new K3sInstallChoice(
        InstallLine.of(Optional.empty(), "stable", typed),
        new K3sNodes(List.of(nodes)),
        Optional.empty());
  }

  @Test
  void givesANewServerWhatAllOthersHave() {
    ReachedHost added = ModelFleets.bare().pi(1).reached();
    assertThat(of("", ONE, TWO).of(added).arguments()).containsExactly("--disable=traefik");
    assertThat(of("").of(added).arguments()).isEmpty();
  }

  @Test
  void namesWhatDiffers() {
    assertThat(of("", ONE, TWO).difference().orElseThrow())
        .endsWith("only some servers have --tls-san=k3s.home.lan");
    assertThat(of("--debug --node-label c=d", TWO).difference().orElseThrow())
        .endsWith("  only the others have --disable=traefik\n  only the new one has --debug");
    assertThat(of("--disable=traefik --node-ip 192.168.7.13", TWO).difference()).isEmpty();
    assertThat(of("--debug").difference()).isEmpty();
    assertThat(of("--disable=traefik --agent-token swordfish", TWO).difference())
        .as("K3s does not show the secrets of the others")
        .isEmpty();
  }
}
