package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** `status` names a wrong seed or a dead name server, and blames no Pi for it. */
class SeedFindingsTest {
  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);

  @Test
  void namesThatDoNotResolveExplainAMissingLeader() {
    cluster.members.replaceAll(
        member ->
            StatusBuilder.like(member)
                .contact(Contact.NO_LEADER)
                .errors(List.of("no leader"))
                .build());
    cluster.unresolved = new UnresolvedNames(List.of("x-k3s-m-2.home.lan"));

    Overview overview = cluster.overview();

    assertThat(overview.worst().orElseThrow().toString())
        .contains("x-k3s-m-2.home.lan does not resolve", "`manage-hosts: true`");
  }

  @Test
  void aMemberThatIsHealthyAtAnotherAddressIsNotCalledOff() {
    String elsewhere = "https://192.168.7.21:";
    ListedMember member = ExampleCluster.listed(new EtcdId(2), "x-k3s-m-2", elsewhere + 2380, true);
    cluster.members.set(
        1,
        StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, member)
            .endpoint(elsewhere + 2379)
            .build());
    cluster.readings.put("x-k3s-m-2", PiReading.SILENT);

    Overview overview = cluster.overview();

    assertThat(overview.verdict())
        .contains("says 192.168.7.12, but x-k3s-m-2 is healthy at 192.168.7.21");
    assertThat(overview.findings())
        .filteredOn(finding -> finding.toString().contains("x-k3s-m-2"))
        .hasSize(1);
  }

  @Test
  void aLineWithoutAMemberCanBeRemoved() {
    cluster.members.remove(2);

    assertThat(cluster.overview().findings().toString()).contains("host remove x-k3s-m-3");
  }

  @Test
  void anEtcdWithoutTlsIsNotCalledDown() {
    List.of(1, 2, 3).forEach(cluster::stopEtcd);
    cluster.withoutTls.addAll(cluster.world.config.members());

    assertThat(cluster.overview().findings())
        .singleElement()
        .asString()
        .contains("does not use TLS");
  }
}
