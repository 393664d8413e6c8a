package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreachableMembersTest {
  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);

  private String remedy() {
    return Spelled.text(cluster.overview().worst().orElseThrow().remedy());
  }

  @Test
  void membersThatRunWithoutALeaderAreNotDown() {
    for (int number = 1; number <= 3; number++) {
      cluster.stopEtcd(number);
      cluster.answer("x-k3s-m-" + number, "etcd_server_has_leader 0");
    }
    assertThat(cluster.overview().pis()).extracting(Overview.Pi::etcd).containsOnly("no leader");
    assertThat(cluster.overview().verdict()).startsWith("Outage: etcd has no leader");
    assertThat(remedy()).contains(PeerFault.OPEN_PORTS);
  }

  @ParameterizedTest
  @CsvSource({
    "NO_ANSWER, Connection refused, false",
    "HOST_ONLY, timeout, false",
    "NO_ANSWER, No route to host, true"
  })
  void onlyAPiWithoutASignOfLifeMayNeedAnotherCard(
      MemberStatus.Contact contact, String error, boolean needsCard) {
    cluster.switchOff(3);
    cluster.members.set(2, cluster.members.get(2).with(contact, List.of(error)));
    assertThat(remedy().contains("spare-1")).isEqualTo(needsCard);
  }

  @Test
  void newCardsForAMajorityNeedARestore() {
    cluster.switchOff(3);
    assertThat(remedy()).doesNotContain("restore");

    cluster.switchOff(2);
    assertThat(remedy().lines())
        .satisfiesExactly(
            power -> assertThat(power).endsWith("etcd-bootstrap up").doesNotContain("card"),
            cards ->
                assertThat(cards).contains("new cards").endsWith("etcd-bootstrap cluster restore"));
  }

  @Test
  void aPiAsksThePeerPortsOfSilentMembers() {
    List.of(1, 2, 3).forEach(cluster::stopEtcd);
    for (MemberStatus status : cluster.members) {
      cluster.world.cluster.statuses.add(
          StatusBuilder.like(status).endpoint(status.member().clientUrls().get(0)).build());
    }
    cluster.world.cluster.page(
        1, PeerPage.Answer.EMPTY, new MemberList(ExampleCluster.FOREIGN_CLUSTER, List.of()));
    cluster.world.host.neighbours.add(ExampleCluster.member(2).address());

    assertThat(MemberStates.read(cluster.session()).all())
        .extracting(MemberStatus::state)
        .containsExactly("no leader", "no answer", "down");
    assertThat(cluster.world.cluster.asked)
        .as("the Pi that is off costs no second timeout")
        .doesNotContain(ExampleCluster.member(3));
  }
}
