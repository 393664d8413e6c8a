package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The owner starts a cluster over. A host that was off meanwhile joins the new one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"member/facts/DataClassifier", "member/membership/FoundingRules"})
class StartOverHostsTest {
  private static final int REFUSED = 4;

  @AutoClose
  private final TestCluster cluster = TestCluster.ofTable(getClass(), 3, "--manage-hosts");

  @BeforeEach
  void formed() {
    cluster.startFromBare();
    cluster.form();
  }

  @Tag("cards")
  @Test
  void aHostThatWasOffJoinsTheNewCluster() throws IOException {
    Members before = new Members(cluster.status(1));
    String former = cluster.seed.text("birth.yml");
    cluster.etcdctl(1, "put old data").expect(0);
    cluster.onEach("rc-service etcd stop", 1, 2);
    cluster.hosts.powerCut(3);
    Files.move(cluster.seed.file("birth.yml"), cluster.seed.file("birth-20260401T1200.yml"));

    cluster.runAtOnce(1, 2).forEach(result -> result.expect(0));

    Members after = new Members(cluster.status(1));
    assertThat(after.clusterId()).isNotEqualTo(before.clusterId());
    for (Map.Entry<String, String> member : after.idsByName().entrySet()) {
      assertThat(before.idsByName()).containsKey(member.getKey());
      assertThat(before.idsByName().values()).doesNotContain(member.getValue());
    }
    cluster.etcdctl(1, "put new data").expect(0);
    assertJoinsTheNewCluster(3, after);
    assertReplacesTheOldBirth(1, former);
  }

  /** A new stick has an old copy of the seed, with the birth of the old cluster. */
  private void assertReplacesTheOldBirth(int host, String former) throws IOException {
    String birth = cluster.seed.text("birth.yml");
    cluster.seed.forget();
    Files.writeString(cluster.seed.file("birth.yml"), former);

    cluster.run(host).expect(0);

    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
  }

  /** The host boots with the data of the old cluster, and its etcd runs alone at first. */
  private void assertJoinsTheNewCluster(int sleeper, Members expected) {
    cluster.hosts.boot(sleeper);
    Wait.until(
        "etcd runs on its old data",
        Duration.ofMinutes(2),
        () -> !cluster.etcdPid(sleeper).isEmpty());
    assertRefusesWithOnlyTheKeptCopy(sleeper);

    Result joined = cluster.run(sleeper).expect(0);

    assertThat(joined.out()).contains("move /var/lib/etcd/member aside to /var/lib/etcd/aside/");
    cluster.awaitVoters(sleeper, TestCluster.CURRENT);
    Members now = new Members(cluster.status(sleeper));
    assertThat(now.clusterId()).isEqualTo(expected.clusterId());
    assertThat(now.idsByName()).isEqualTo(expected.idsByName());
    for (int host : cluster.all()) {
      assertThat(cluster.readFrom(host, "new")).isEqualTo("data");
      assertThat(cluster.readFrom(host, "old")).isEmpty();
      cluster.hosts.shell(host, "ls /var/lib/etcd/aside/member-*/wal/*.wal").expect(0);
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
  }

  /**
   * The copy of the seed on the card only has the old birth, but the other members belong to a new
   * one.
   */
  private void assertRefusesWithOnlyTheKeptCopy(int sleeper) {
    cluster.hosts.unplug(sleeper);
    String pid = cluster.etcdPid(sleeper);
    DiskSnapshot disk = cluster.diskWithoutData(sleeper);

    Result alone = cluster.run(sleeper).expect(REFUSED);

    assertThat(alone.err()).contains("refused: ", Phrases.MAY_BE_TOO_OLD_TO_DECIDE);
    assertThat(cluster.etcdPid(sleeper)).isEqualTo(pid);
    assertThat(cluster.diskWithoutData(sleeper).changesSince(disk)).isEmpty();
    cluster.hosts.plug(sleeper, cluster.seed.stick());
  }

  /** Without this program, an owner would move the data away on every host and start etcd. */
  @Test
  @Tag("variants")
  void explainsHowToStartOver() {
    Members before = new Members(cluster.status(1));
    cluster.onEach("rc-service etcd stop && mv /var/lib/etcd /var/lib/etcd.bak", 1, 2, 3);
    for (int host : cluster.all()) {
      Result start = cluster.hosts.exec(host, "rc-service", "etcd", "start");
      assertThat(start.exit()).isNotZero();
      assertThat(start.out() + start.err()).contains(Phrases.RUN_ETCD_BOOTSTRAP_ON_THIS_HOST);
    }

    List<Result> refusals = cluster.runAtOnce(cluster.all());

    refusals.forEach(refusal -> refusal.expect(REFUSED));
    for (int host : cluster.all()) {
      assertThat(cluster.signsOfEtcd(host)).isEmpty();
    }
    cluster.hosts.shell(1, command(refusals.get(0))).expect(0);
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    cluster.awaitVoters(1, TestCluster.CURRENT);
    Members after = new Members(cluster.status(1));
    assertThat(after.clusterId()).isNotEqualTo(before.clusterId());
    for (int host : cluster.all()) {
      cluster.hosts.shell(host, "ls /var/lib/etcd.bak/member/wal/*.wal").expect(0);
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
  }

  /** Returns the command of the section that the refusal names. */
  private static String command(Result refusal) {
    assertThat(refusal.err()).contains("docs/each-pi.md");
    return "cd /media/usb && "
        + Unchecked.of(() -> ManualPage.blocks("docs/each-pi.md", "## Start over", "## Remove"))
            .get(0)
            .get(0);
  }
}
