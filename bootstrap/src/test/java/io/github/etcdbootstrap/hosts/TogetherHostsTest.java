package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.EtcdMemberList;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.Sample;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs on several hosts at the same time. Only one at a time changes the membership or restarts
 * etcd.
 */
@Tag("together")
@Covers({"member/change/", "member/etcd/", "member/quorum/"})
class TogetherHostsTest {
  private static final int TIMES = 20;

  /** The number of rounds with three restarts each. `-Dtogether.restarts=20` makes all twenty. */
  private static final int RESTARTS =
      Integer.getInteger("together.restarts", Sample.SEED.isPresent() ? 1 : 4);

  private static final int FAILED = 1;
  private static final int REFUSED = 4;
  private static final String WIPE = "rc-service etcd stop; rm -rf /var/lib/etcd/member";
  private static final Duration LONGEST_GAP = Duration.ofSeconds(10);
  private static final Duration UNTIL_FROZEN = Duration.ofMinutes(3);

  @Test
  @Tag("variants")
  void simultaneousRunsHaveNothingToChange() {
    try (TestCluster cluster = three()) {
      Map<Integer, String> pids = cluster.etcdPids();
      for (int time = 0; time < TIMES; time++) {
        assertThat(cluster.runAtOnce(cluster.all()))
            .allSatisfy(
                run -> assertThat(run.expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE));
      }
      assertThat(cluster.etcdPids()).isEqualTo(pids);
    }
  }

  /** The hosts restart etcd one after the other, and each run says for which host it waits. */
  @Test
  void simultaneousRunsRestartOneHostAtATime() {
    try (TestCluster cluster = three()) {
      boolean queued = false;
      for (int time = 1; time <= RESTARTS; time++) {
        cluster.seed.tune("snapshot-count: " + (10000 + time));
        Map<Integer, String> before = cluster.etcdPids();
        try (WriteLoad load = WriteLoad.begin(cluster)) {
          List<Result> runs = cluster.runAtOnce(cluster.all());
          assertThat(runs).allSatisfy(run -> run.expect(0));
          WriteLoad.Acknowledged writes = load.endAndFindAll();
          assertThat(writes.longestGap()).as(writes.toString()).isLessThan(LONGEST_GAP);
          queued |= runs.stream().anyMatch(run -> run.err().contains(Phrases.IS_CHANGING_CLUSTER));
          System.out.printf(
              "restarted on all at once, %d: %s; runs took %s%n",
              time, writes, runs.stream().map(Result::seconds).toList());
        }
        cluster.etcdPids().forEach((host, pid) -> assertThat(pid).isNotEqualTo(before.get(host)));
        assertThat(cluster.runAtOnce(cluster.all()))
            .allSatisfy(run -> assertThat(run.out()).startsWith(Phrases.NOTHING_TO_CHANGE));
      }
      assertThat(queued).as("a run that waited for another's lock said so").isTrue();
      Agreement.isReachedIn(cluster);
    }
  }

  private static TestCluster three() {
    return ofHosts(3);
  }

  private static TestCluster ofHosts(int size) {
    TestCluster cluster = TestCluster.ofTable(TogetherHostsTest.class, size, "--manage-hosts");
    cluster.form();
    return cluster;
  }

  /**
   * Neither member can be added while the other one is down, so each run does what it can and
   * waits.
   */
  @Test
  @Tag("variants")
  void simultaneousRunsReplaceTwoOfFiveMembers() {
    try (TestCluster cluster = ofHosts(5);
        WriteLoad load = WriteLoad.begin(cluster)) {
      cluster.onEach(WIPE, 1, 2);

      List<Result> runs = cluster.runAtOnce(1, 2);

      System.out.printf(
          "two of five repaired at once, in %s s: %s%n",
          runs.stream().map(Result::seconds).toList(), load.endAndFindAll());
      assertThat(runs).allSatisfy(run -> run.expect(0));
      assertThat(runs).anyMatch(run -> run.err().contains(Phrases.IS_CHANGING_CLUSTER));
      isWhole(cluster);
    }
  }

  /**
   * The lease of a suspended run expires, and another run takes the lock. When it continues, the
   * first run ends by itself.
   */
  @ParameterizedTest
  @MethodSource("changes")
  void aSuspendedRunLosesItsLock(String before) {
    try (TestCluster cluster = ofHosts(5);
        WriteLoad load = WriteLoad.begin(cluster)) {
      cluster.onEach(WIPE, 1);
      var frozen = Background.begin(() -> cluster.runFrozenBefore(before, 1));
      Wait.until("it holds the lock and stands still", UNTIL_FROZEN, () -> isFrozen(cluster));
      cluster.onEach(WIPE, 2);

      // The old member is removed, but no member can be added while the first one is down.
      Result other = cluster.run(2).expect(before.equals("add-learner") ? 0 : REFUSED);
      System.out.printf("took the lock of one that stood still: %.1f s%n", other.seconds());
      assertThat(other.out()).contains(Phrases.REMOVE_MEMBER);
      EtcdMemberList members = EtcdMemberList.by(cluster, 3);
      cluster.hosts.shell(1, "kill -CONT $(pidof java)").expect(0);
      Result woken = frozen.end();
      System.out.printf("woken before %s: exit %d%n", before, woken.exit());

      assertThat(woken.exit()).as(woken.toString()).isIn(FAILED, REFUSED);
      assertThat(woken.err()).contains(Phrases.UNTIL_ITS_LOCK_IN_CLUSTER_EXPIRED);
      assertThat(EtcdMemberList.by(cluster, 3)).isEqualTo(members);
      cluster.run(1).expect(0);
      cluster.run(2).expect(0);
      System.out.println("holder of the lock stopped: " + load.endAndFindAll());
      isWhole(cluster);
    }
  }

  private static Stream<String> changes() {
    return Sample.of(1, List.of("remove-member", "Cluster.remove", "add-learner"));
  }

  private static boolean isFrozen(TestCluster cluster) {
    String state = "grep State /proc/$(pidof java)/status";
    return cluster.hosts.shell(1, state).out().contains("stopped");
  }

  private static void isWhole(TestCluster cluster) {
    cluster.awaitHealthy(cluster.all());
    cluster.awaitVoters(1, TestCluster.CURRENT);
    Members members = new Members(cluster.status(1));
    assertThat(members.all()).hasSize(cluster.all().length);
    Stream.of(cluster.all()).forEach(host -> cluster.run(host, "verify").expect(0));
    Agreement.isReachedIn(cluster);
  }
}
