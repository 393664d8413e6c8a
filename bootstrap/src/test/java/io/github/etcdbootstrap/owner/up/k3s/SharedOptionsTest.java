package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedOptionsTest {
  private static final K3sNode ONE =
      server("one", "--disable", "traefik", "--node-label", "a=b", "--tls-san", "k3s.home.lan");
  private static final K3sNode TWO =
      server("two", "--disable", "traefik", "--node-label", "a=b", "--node-ip", "192.168.7.12");

  private static K3sNode server(String name, String... options) {
    return new K3sNode(
        name,
        "",
        Optional.empty(),
        Stream.concat(Stream.of("server", "--token", "********"), Stream.of(options)).toList(),
        true);
  }

  private static SharedOptions of(K3sNode... nodes) {
    return SharedOptions.of(new K3sNodes(List.of(nodes)));
  }

  private static InstallLine typed(String arguments) {
    return InstallLine.of(Optional.empty(), "stable", arguments);
  }

  @Test
  void givesANewServerWhatAllOthersHave() {
    assertThat(of(ONE, TWO).all()).containsExactly("--disable=traefik");
    assertThat(of().all()).isEmpty();
  }

  @Test
  void namesWhatDiffers() {
    assertThat(of(ONE, TWO).difference(InstallLine.USUAL).orElseThrow())
        .endsWith("only some servers have --tls-san=k3s.home.lan");
    assertThat(of(TWO).difference(typed("--debug --node-label c=d")).orElseThrow())
        .endsWith("  only the others have --disable=traefik\n  only the new one has --debug");
    assertThat(of(TWO).difference(typed("--disable=traefik --node-ip 192.168.7.13"))).isEmpty();
    assertThat(of().difference(typed("--debug"))).isEmpty();
    assertThat(of(TWO).difference(typed("--disable=traefik --agent-token swordfish")))
        .as("K3s does not show the secrets of the others")
        .isEmpty();
  }
}
