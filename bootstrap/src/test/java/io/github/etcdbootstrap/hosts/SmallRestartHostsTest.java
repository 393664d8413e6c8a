package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With one or two members, a restart always stops the cluster. So it happens only if all members
 * are healthy, and the output says so.
 */
@Tag("variants")
@Covers({"member/plan/", "member/quorum/"})
class SmallRestartHostsTest {
  private static final int FAILED = 1;
  private static final String TUNED = "snapshot-count";

  private TestCluster cluster;

  private void formed(int size) {
    cluster = TestCluster.ofBareHosts(SmallRestartHostsTest.class, size, "--manage-hosts");
    cluster.form();
    cluster.seed.tune(TUNED + ": 7000");
  }

  @AfterEach
  void down() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void restartsTheOnlyMember() {
    formed(1);
    assertRestartsWithANotice(1);
  }

  @Test
  void restartsOneOfTwoHealthyMembers() {
    formed(2);
    assertRestartsWithANotice(1);
    assertRestartsWithANotice(2);
  }

  private void assertRestartsWithANotice(int host) {
    String before = cluster.etcdPid(host);

    Result run = cluster.run(host).expect(0);

    assertThat(run.out()).contains(TUNED);
    assertThat(run.out() + run.err()).containsPattern(Phrases.CLUSTER_IS_DOWN + "|no quorum");
    assertThat(cluster.etcdPid(host)).isNotEmpty().isNotEqualTo(before);
    cluster.awaitHealthy(cluster.all());
    cluster.run(host, "verify").expect(0);
  }

  /** Without a quorum, a restart does no harm. */
  @Test
  void restartsOneOfTwoWithoutAQuorum() {
    formed(2);
    cluster.hosts.exec(2, "rc-service", "etcd", "stop").expect(0);
    String before = cluster.etcdPid(1);

    Result run = cluster.run(1).expect(FAILED);

    assertThat(run.out()).contains(TUNED);
    assertThat(run.err()).contains(Phrases.CLUSTER_ACCEPTS_NO_WRITES + ": 1 of 2 members up");
    assertThat(cluster.etcdPid(1)).isNotEmpty().isNotEqualTo(before);
    cluster.hosts.exec(2, "rc-service", "etcd", "start").expect(0);
    cluster.awaitHealthy(1, 2);
    assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }
}
