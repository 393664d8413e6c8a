package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnfinishedUpgradeTest {
  private static K3sNode node(String name, String role, String version) {
    return new K3sNode(name, "", K3sVersion.read(version), List.of(role), true);
  }

  @Test
  void namesTheServersThatWereNotReachedAndTheCommandToContinue() {
    List<K3sNode> nodes =
        List.of(
            node("one", "server", "v1.34.3+k3s1"),
            node("two", "server", "v1.33.1+k3s1"),
            node("agent", "agent", "v1.32.1+k3s1"));
    assertThat(Spelled.text(UnfinishedUpgrade.of(nodes).orElseThrow().words()))
        .isEqualTo(
            """
            K3s: two runs v1.33.1+k3s1, the others v1.34.3+k3s1. To continue the upgrade:
              etcd-bootstrap up --k3s --k3s-version v1.34.3+k3s1\
            """);
    assertThat(UnfinishedUpgrade.of(List.of(nodes.get(0), nodes.get(2)))).isEmpty();
  }
}
