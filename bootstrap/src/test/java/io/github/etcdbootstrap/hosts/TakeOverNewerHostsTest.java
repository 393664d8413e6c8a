package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A cluster was made by hand with a newer etcd than the one in cluster.yml, and its members have
 * other names.
 */
@Tag("clusters")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"member/facts/RunningConfig", "member/plan/VersionRule", "test-fixtures/by-hand/"})
class TakeOverNewerHostsTest {
  private static final String OLD = "3.5.2";
  private static final String NEW = "3.5.35";
  private static final int REFUSED = 4;

  @AutoClose private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 3);

  @BeforeAll
  void madeByHand() {
    cluster.seed.want(NEW);
    cluster.makeByHand("/usr/bin", "supervised");
    String rename = "sed -i 's/^name: .*/name: etcd-'$(hostname | tail -c 2)/ /etc/etcd/conf.yml";
    for (int host : cluster.all()) {
      cluster.onEach(rename + "; rc-service etcd restart", host);
      cluster.awaitHealthy(cluster.all());
    }
    cluster.etcdctl(1, "put made by-hand").expect(0);
    cluster.seed.want(OLD);
  }

  @Test
  @Order(1)
  void refusesWhileClusterYmlHasAnOlderEtcd() {
    DiskSnapshot disk = cluster.diskWithoutData(1);

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err())
        .contains(Phrases.WAS_WRITTEN_BY_ETCD + " " + NEW + ", but cluster.yml wants " + OLD)
        .contains(Phrases.ETCD_THAT_RUNS_HERE_SAYS_SO, "set `version: \"" + NEW + "\"`");
    assertThat(cluster.diskWithoutData(1).changesSince(disk)).isEmpty();
    cluster.awaitHealthy(cluster.all());
  }

  /** Only the log shows the version of a stopped etcd. */
  @Test
  @Order(2)
  void refusesWhileEtcdIsStopped() {
    cluster.hosts.exec(1, "rc-service", "etcd", "stop").expect(0);
    DiskSnapshot disk = cluster.disk(1);

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err())
        .contains(Phrases.WAS_WRITTEN_BY_ETCD + " " + NEW, "/var/log/etcd/etcd.log says so");
    assertThat(cluster.disk(1).changesSince(disk)).isEmpty();
    cluster.hosts.exec(1, "rc-service", "etcd", "start").expect(0);
    cluster.awaitHealthy(cluster.all());
  }

  @Test
  @Order(3)
  void takesTheClusterOverWithItsOwnVersion() {
    Map<String, String> ids = ListedMember.idsByName(cluster, 1);
    assertThat(ids).containsOnlyKeys("etcd-1", "etcd-2", "etcd-3");
    cluster.seed.want(NEW);

    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
      cluster.run(host, "verify").expect(0);
    }

    cluster.awaitVoters(1, NEW);
    Map<String, String> renamed = new TreeMap<>();
    ids.forEach((name, id) -> renamed.put(name.replace("etcd-", "x-k3s-m-"), id));
    assertThat(ListedMember.idsByName(cluster, 1)).isEqualTo(renamed);
    assertThat(cluster.readFrom(1, "made")).isEqualTo("by-hand");
  }
}
