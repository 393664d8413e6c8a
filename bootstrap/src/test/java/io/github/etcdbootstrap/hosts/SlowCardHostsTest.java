package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The main job from a stick, with etcd 3.5.2, on three cheap SD cards. `bench card` has the times.
 */
@Tag("cards")
@Covers({
  "openrc/etcd.initd",
  "sh/cron/etcd-card-queue",
  "sh/lib/disk-in-sys",
  "test-fixtures/hosts.d/slow-card*"
})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SlowCardHostsTest {
  private static final String CHEAP = "7 20 10 50 0 60";
  private static final String INSTANT = "1000 1000 0 0 0 60";
  private static final String SCRIPT = "/etc/periodic/15min/etcd-card-queue";
  private static final String SHORT = "4 192";
  private static final String DEFAULT = "128 512";

  private static final String FILL =
      """
      head -c 1000000 /dev/urandom >/tmp/value
      for key in $(seq 150); do etcdctl --command-timeout 60s put $key </tmp/value || exit; done
      """;

  private static TestCluster cluster;

  @BeforeAll
  static void formCluster() {
    cluster = TestCluster.ofBareHosts(SlowCardHostsTest.class, 3, "--manage-hosts");
    cluster.hosts.switchOff(cluster.all());
    setCards(CHEAP);
    cluster.hosts.boot(cluster.all());
    assertThat(queue(1)).isEqualTo(DEFAULT);
    cluster.form();
  }

  @AfterAll
  static void switchOff() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void setCards(String figures) {
    for (int host : cluster.all()) {
      cluster.hosts.slowCard(SlowCardHostsTest.class, host, figures);
    }
  }

  private static String queue(int host) {
    String read = "cd /sys/class/block/mmcblk0/queue && cat nr_requests max_sectors_kb";
    return String.join(" ", cluster.hosts.shell(host, read).expect(0).lines());
  }

  private static String term() {
    return cluster.etcdctlOfOne(1, "endpoint status").expect(0).out().split(", ")[6];
  }

  @Test
  @Order(1)
  void eachCardHasAShortQueueAndASecondRunChangesNothing() {
    for (int host : cluster.all()) {
      assertThat(queue(host)).isEqualTo(SHORT);
    }
    assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }

  @Test
  @Order(2)
  void aMemberOfAnOlderProgramGetsItWithoutARestart() {
    Map<Integer, String> before = cluster.etcdPids();
    cluster.hosts.shell(2, SCRIPT + " off && rm " + SCRIPT).expect(0);
    assertThat(queue(2)).isEqualTo(DEFAULT);

    cluster.run(2).expect(0);

    assertThat(queue(2)).isEqualTo(SHORT);
    assertThat(cluster.etcdPids()).isEqualTo(before);
  }

  @Test
  @Order(3)
  void eachBootSetsItAgainAndEtcdStartsInSpiteOfAWrongSetting() {
    cluster.hosts.shell(2, "echo short_queue=nope >/etc/conf.d/etcd-card-queue").expect(0);
    cluster.hosts.powerCut(2, 3);
    cluster.hosts.boot(2, 3);
    cluster.awaitHealthy(cluster.all());

    assertThat(queue(3)).isEqualTo(SHORT);
    assertThat(queue(2)).isEqualTo(DEFAULT);
    assertThat(cluster.hosts.console(2)).contains("short_queue=nope");
    cluster.hosts.shell(2, "rm /etc/conf.d/etcd-card-queue && " + SCRIPT).expect(0);
  }

  @Test
  @Order(4)
  void aSnapshotAndARepairOfALargeDatabaseLoseNoWrite() {
    setCards(INSTANT);
    cluster.hosts.shell(1, FILL).expect(0);
    setCards(CHEAP);
    cluster.lead(1);

    try (WriteLoad load = WriteLoad.beginLight(cluster)) {
      String termBefore = term();
      cluster.run(1, "snapshot", "save").expect(0);
      assertThat(term()).as("the term: a snapshot causes no election").isEqualTo(termBefore);

      cluster.hosts.shell(3, "rc-service etcd stop && rm -r /var/lib/etcd/member").expect(0);
      Result repair = cluster.run(3).expect(0);

      System.out.printf("%s; the repair took %.0f s%n", load.endAndFindAll(), repair.seconds());
    }
    assertThat(cluster.etcdctlOfOne(3, "get --keys-only 150").expect(0).out()).contains("150");
  }

  @Test
  @Order(5)
  void removalGivesTheQueueItsFormerLength() {
    setCards(INSTANT);

    cluster.hosts.shell(1, HostScript.REMOVE.line(List.of("cluster"))).expect(0);

    assertThat(queue(1)).isEqualTo(DEFAULT);
  }
}
