package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** One run on each host upgrades etcd 3.5.2 to a current 3.5 while clients write. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("restarts")
@Covers({"conf/etcd-checksums.csv", "core/release/", "member/plan/", "member/quorum/"})
class VersionHostsTest {
  private static final String OLD = "3.5.2";
  private static final String NEW = "3.5.35";
  private static final int INTERRUPTED = 2;
  private static final int KILLED = 137;
  private static final int REFUSED = 4;

  private TestCluster cluster;

  @BeforeAll
  void formed() {
    cluster = TestCluster.formed(VersionHostsTest.class, 3, OLD);
  }

  @AfterAll
  void down() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void refusesTheNextMinorVersionFromAnOldRelease() {
    cluster.seed.wantWithoutTarball("3.6.0");
    Map<Integer, String> pids = cluster.etcdPids();
    DiskSnapshot disk = cluster.diskWithoutData(1);

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err()).contains("etcd 3.5.2 → 3.6.0: ", "3.5.32 or a later 3.5");
    assertThat(cluster.diskWithoutData(1).changesSince(disk)).isEmpty();
    assertThat(cluster.etcdPids()).isEqualTo(pids);
  }

  @Test
  @Order(2)
  void upgradesWhileClientsWrite() {
    cluster.seed.want(NEW);
    Members before = new Members(cluster.status(1));
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      for (int host : cluster.all()) {
        if (host == INTERRUPTED) {
          killRunBeforeTheRestart(host);
        }
        assertUpgrades(host);
        load.awaitMore();
      }
      System.out.println(OLD + " → " + NEW + ": " + load.endAndFindAll());
    }
    cluster.awaitVoters(1, NEW);
    assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    Members after = new Members(cluster.status(1));
    assertThat(after.clusterId()).isEqualTo(before.clusterId());
    assertThat(after.idsByName()).isEqualTo(before.idsByName());
  }

  /** Kills the run before the restart. The new version is installed, but the old one still runs. */
  private void killRunBeforeTheRestart(int host) {
    cluster.runHaltingBefore(host, "restart-service").expect(KILLED);
    assertThat(current(host)).isEqualTo("v" + NEW);
    assertThat(cluster.etcdctlOfOne(host, "endpoint status").expect(0).out()).contains(OLD);
    assertThat(cluster.run(host, "verify").exit()).isEqualTo(1);
  }

  private void assertUpgrades(int host) {
    Map<Integer, String> others = cluster.etcdPids();
    others.remove(host);

    Result run = cluster.run(host).expect(0);

    System.out.printf("%s → %s in %.1f s%n", OLD, NEW, run.seconds());
    assertThat(current(host)).isEqualTo("v" + NEW);
    assertThat(cluster.etcdPids()).containsAllEntriesOf(others);
    String program = "/proc/" + cluster.etcdPid(host) + "/exe";
    assertThat(cluster.hosts.exec(host, "readlink", program).out())
        .isEqualTo("/usr/local/lib/etcd/v" + NEW + "/etcd\n");
    assertThat(cluster.etcdctlOfOne(host, "endpoint status").expect(0).out()).contains(NEW);
    cluster.hosts.exec(host, "test", "-x", "/usr/local/lib/etcd/v" + OLD + "/etcd").expect(0);
  }

  private String current(int host) {
    return cluster.hosts.exec(host, "readlink", "/usr/local/lib/etcd/current").out().strip();
  }
}
