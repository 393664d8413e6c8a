package io.github.etcdbootstrap.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaysBackTest {
  /** Returns the page of a member that looks for the three members at these hosts. */
  private static PeerPage page(String hosts) {
    List<ListedMember> listed = new ArrayList<>();
    for (String host : hosts.split(" ")) {
      int number = listed.size() + 1;
      listed.add(
          ExampleCluster.listed(
              new EtcdId(number), "x-k3s-m-" + number, "https://" + host + ":2380", true));
    }
    return new PeerPage(
        ExampleCluster.member(1),
        PeerPage.Answer.FORMED,
        Optional.of(new MemberList(new EtcdId(9), listed)),
        "");
  }

  private static Optional<Renumbering> change(String... lists) {
    FakeWorld world = new FakeWorld(ExampleCluster.config());
    return Renumbering.of(
        world.config, world.host.identity(), Stream.of(lists).map(WaysBackTest::page).toList());
  }

  private static String text(String hosts) {
    return Spelled.text(
        Remedy.join(
            "\n",
            new WaysBack(change(hosts).orElseThrow())
                .lines(
                    "cluster.yml",
                    pis -> List.of(Remedy.of("apply on " + pis)),
                    Remedy.of("RESTORE"))));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1 10.0.0.2 10.0.0.3, true",
    "[fd00::1] [fd00::2] 192.168.7.13, true",
    "10.0.0.1 192.168.7.12 192.168.7.13, false",
    "a.lan b.lan c.lan, false",
    "10.0.0.1, false"
  })
  void mostMembersMustHaveMoved(String hosts, boolean expected) {
    assertThat(change(hosts).isPresent()).isEqualTo(expected);
    assertThat(Renumbering.read(change(hosts).map(Renumbering::data).orElse("")))
        .isEqualTo(change(hosts));
  }

  @Test
  void anOutdatedListDoesNotCount() {
    assertThat(change("10.0.0.1 10.0.0.2 10.0.0.3", "10.0.0.1 192.168.7.12 192.168.7.13"))
        .isEmpty();
  }

  @Test
  void theRestoreComesLast() {
    assertThat(text("10.0.0.1 10.0.0.2 10.0.0.3"))
        .containsSubsequence(
            "loses nothing",
            "ip address add 10.0.0.3/32",
            "x-k3s-m-3: 10.0.0.3",
            "ip address del 10.0.0.1/32",
            "x-k3s-m-1: 192.168.7.11",
            "may lose the last writes",
            "RESTORE");
  }

  @Test
  void anAddressThatAnotherMemberHasNowIsNotAdded() {
    assertThat(text("192.168.7.12 192.168.7.13 192.168.7.14"))
        .contains("x-k3s-m-1: 192.168.7.12")
        .doesNotContain("ip address add");
  }
}
