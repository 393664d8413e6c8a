package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only a run by a person installs an older etcd. */
@Tag("restarts")
@Covers({"member/plan/", "member/quorum/"})
class LoweredVersionHostsTest {
  private static final String OLD = "3.5.2";
  private static final int REFUSED = 4;

  private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestCluster.CURRENT);

  @Test
  void onlyAPersonInstallsAnOlderEtcd() {
    try (cluster) {
      cluster.seed.want(OLD);
      String pid = cluster.etcdPid(1);
      assertUnattendedRunRefuses();
      assertThat(cluster.etcdPid(1)).isEqualTo(pid);

      cluster.hosts.exec(1, "rc-service", "etcd", "stop").expect(0);
      assertUnattendedRunRefuses();
      assertThat(cluster.etcdPid(1)).isEmpty();

      for (int host : cluster.all()) {
        cluster.run(host).expect(0);
        assertThat(current(host)).isEqualTo("v" + OLD);
        assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      }
      cluster.awaitVoters(1, OLD);
      Agreement.isReachedIn(cluster);
    }
  }

  /** Asserts that an unattended run leaves the newer etcd as it is, running or stopped. */
  private void assertUnattendedRunRefuses() {
    DiskSnapshot disk = cluster.diskWithoutData(1);

    Result run = cluster.run(1, "apply", "--unattended").expect(REFUSED);

    assertThat(run.err()).contains(OLD, TestCluster.CURRENT, "without --unattended");
    assertThat(cluster.diskWithoutData(1).changesSince(disk)).isEmpty();
  }

  private String current(int host) {
    return cluster.hosts.exec(host, "readlink", "/usr/local/lib/etcd/current").out().strip();
  }
}
