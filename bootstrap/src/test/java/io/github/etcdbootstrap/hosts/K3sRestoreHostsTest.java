package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.K3sWrites;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of three cards die while K3s writes, and the cluster is restored from the last one. */
@Tag("k3s")
@Covers({"member/command/RestoreCommand", "member/plan/ClusterRestore"})
class K3sRestoreHostsTest {
  private static final int SURVIVOR = 1;
  private static final String[] RESTORE = {
    "restore", "--lost", TestHosts.name(2), "--lost", TestHosts.name(3), "--yes"
  };

  /** The last member may lack what was committed just before the others died. */
  private static final Duration UNKNOWN = Duration.ofSeconds(2);

  @Test
  void k3sContinuesWithTheRestoredData() {
    try (TestCluster cluster = TestCluster.formed(getClass(), 3, TestCluster.CURRENT)) {
      K3sWrites.install(cluster, SURVIVOR);
      cluster.run(SURVIVOR, "k3s").expect(0);
      K3sWrites before = K3sWrites.begin(cluster, SURVIVOR);
      cluster.hosts.newCard(2);
      before.awaitMore();
      cluster.hosts.newCard(3);

      cluster.run(SURVIVOR, RESTORE).expect(0);
      assertThat(before.goesOn()).as("K3s still runs although its data was replaced").isFalse();
      before.end();
      for (int host : cluster.all()) {
        cluster.run(host).expect(0);
      }
      before.findAllBut(UNKNOWN);
      Agreement.isReachedIn(cluster);
      K3sWrites after = K3sWrites.begin(cluster, SURVIVOR);
      after.hasReadAllBut(UNKNOWN);
      after.end().findAll();
    }
  }
}
