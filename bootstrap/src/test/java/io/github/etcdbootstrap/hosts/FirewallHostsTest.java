package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Firewall;
import io.github.etcdbootstrap.hosts.support.LaggingMember;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An owner with a stick is told that the members run, but do not reach each other. */
@Tag("refusals")
@Covers({"member/facts/PeerFault", "member/plan/Outage", "member/status/MemberStates"})
class FirewallHostsTest {
  @AutoClose
  private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 3, "--no-domain");

  private final Firewall firewall = new Firewall(cluster.hosts);

  @Test
  void beforeTheFirstStartAndLater() {
    firewall.close();
    cluster.run(1).expect(0);
    Result second = cluster.run(2).expect(0);
    assertThat(second.lastLine()).endsWith(Phrases.ON_THE_NEXT + ": x-k3s-m-3");
    assertThat(second.err()).containsPattern("x-k3s-m-1 .*2380.*firewall");
    Result third = cluster.run(3).expect(1);
    assertThat(third.out()).doesNotContain(Phrases.ON_THE_NEXT);
    Result status = cluster.run(1, "status").expect(1);
    assertThat(status.out())
        .containsPattern("x-k3s-m-1 +no leader")
        .containsPattern("x-k3s-m-2 +no answer");
    firewall.openAsAdvised(third);
    cluster.awaitHealthy(cluster.all());

    LaggingMember writes = LaggingMember.in(cluster);
    firewall.close();
    Result later = cluster.run(1).expect(1);
    firewall.openAsAdvised(later);
    cluster.awaitHealthy(cluster.all());
    writes.findAll();
  }
}
