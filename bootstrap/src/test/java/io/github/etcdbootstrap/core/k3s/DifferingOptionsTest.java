package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DifferingOptionsTest {
  private static K3sNode node(String name, String line) {
    return new K3sNode(name, "", Optional.empty(), Shell.split(line), true);
  }

  private static Optional<DifferingOptions> of(K3sNode... nodes) {
    return DifferingOptions.of(
        List.of(nodes),
        Optional.of(SharedAddress.read("", Content.of("192.168.7.50"))),
        () -> Stream.of(nodes).flatMap(node -> K3sOption.parse(node.options()).stream()).toList());
  }

  @Test
  void namesTheDifferenceAndBothWaysTheMajoritysFirst() {
    String common = "server --token ******** --data-dir /mnt/k3s ";
    DifferingOptions found =
        of(
                node("c", common + "--debug true"),
                node("a", common + "--disable traefik --node-ip 192.168.7.11"),
                node("b", common + "--debug"))
            .orElseThrow();

    assertThat(found.difference()).endsWith(": --debug on b and c; --disable=traefik on a");
    assertThat(Spelled.text(found.remedy()))
        .containsSubsequence("those of b and c", "--debug'", "those of a")
        .endsWith(
            ": etcd-bootstrap up --k3s --k3s-extra-args '--data-dir=/mnt/k3s --disable=traefik'");
  }

  @Test
  void ignoresAgentsTheSharedAddressAndWhatBelongsToOnePi() {
    assertThat(
            of(
                node(
                    "a",
                    "server --disable a,b --tls-san 192.168.7.50 --node-label x=y --flannel-backend vxlan"),
                node("b", "server --disable b --disable a --data-dir /mnt/k3s --node-name b"),
                node("c", "agent --debug")))
        .isEmpty();
  }

  @Test
  void anOptionThatNoServiceHasIsFromOnePisOwnFile() {
    List<K3sNode> nodes =
        List.of(node("a", "server --kubelet-arg max-pods=30 --debug"), node("b", "server --debug"));

    assertThat(
            DifferingOptions.of(nodes, Optional.empty(), () -> K3sOption.parse(List.of("--debug"))))
        .isEmpty();
  }

  @Test
  void withoutSshTheInstallerSetsTheOptionsAndKeepsTheVersion() {
    K3sNode first =
        new K3sNode(
            "a",
            "",
            K3sVersion.read("v1.34.3+k3s1"),
            List.of("server", "--tls-san", "k3s.lan"),
            true);
    DifferingOptions found = of(first, node("b", "server")).orElseThrow();

    assertThat(found.difference()).isEqualTo("K3s' options differ: --tls-san=k3s.lan on a");
    assertThat(Spelled.printer(Reader.STICK, "").text(found.remedy()))
        .contains("type this on b,")
        .contains("| INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -s - server --tls-san=k3s.lan");
  }
}
