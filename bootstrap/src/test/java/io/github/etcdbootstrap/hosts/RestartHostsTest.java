package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.KeptCluster;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Changes that need it restart etcd, on one host at a time, and never at the cost of the quorum.
 */
@Tag("restarts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"conf/", "core/conf/", "member/plan/", "member/quorum/"})
class RestartHostsTest {
  private static final int KILLED = 137;
  private static final int REFUSED = 4;
  private static final Duration BETWEEN_THE_TWO_LOOKS = Duration.ofSeconds(5);
  private static final Duration UNTIL_IT_PURGES = Duration.ofSeconds(40);
  private static final String TUNED = "snapshot-count";
  private static final int BEFORE = 10000;

  @AutoClose private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);
  private int value = BEFORE;
  private boolean whole = true;

  /** Restores the cluster if the previous test has failed and left it damaged. */
  @BeforeEach
  void formed() {
    if (!whole) {
      KeptCluster.formed(getClass(), 3, TestSeed.FIRST).putInto(cluster);
    }
    whole = false;
  }

  private void tune() {
    value += 1000;
    cluster.seed.tune(TUNED + ": " + value);
  }

  @Test
  @Tag("variants")
  void aNewSettingRestartsOneHostAtATime() {
    tune();
    for (int host : cluster.all()) {
      Map<Integer, String> before = cluster.etcdPids();

      Result run = cluster.run(host).expect(0);

      assertThat(run.out()).contains(TUNED).contains(Integer.toString(value));
      assertThat(run.took()).isGreaterThan(BETWEEN_THE_TWO_LOOKS);
      isRestartedWith(value, host, before);
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      System.out.printf("restarted for another tuning in %.1f s%n", run.seconds());
    }
    whole = true;
  }

  private void isRestartedWith(int wanted, int host, Map<Integer, String> before) {
    assertThat(conf(host)).isEqualTo(wanted);
    Map<Integer, String> others = cluster.etcdPids();
    assertThat(others.remove(host)).isNotEmpty().isNotEqualTo(before.remove(host));
    assertThat(others).isEqualTo(before);
    assertThat(cluster.isHealthy(host)).isTrue();
    cluster.run(host, "verify").expect(0);
  }

  private int conf(int host) {
    String conf = cluster.hosts.exec(host, "cat", "/etc/etcd/conf.yml").expect(0).out();
    return Integer.parseInt(conf.replaceAll("(?s).*\n" + TUNED + ": ([0-9]+)\n.*", "$1"));
  }

  /** Two of three members are up, and both are needed. The supervisor of one of them was killed. */
  @Test
  void restartsNothingWhileAnotherMemberIsDown() {
    Map<Integer, String> before = cluster.etcdPids();
    cluster.hosts.exec(3, "rc-service", "etcd", "stop").expect(0);
    cluster.hosts.shell(2, "kill -9 $(pidof supervise-daemon)").expect(0);
    tune();

    List<Result> runs = cluster.runAtOnce(1, 2);

    for (int host : new int[] {1, 2}) {
      Result run = runs.get(host - 1).expect(REFUSED);
      assertThat(run.err().lines())
          .anyMatch(line -> line.startsWith("waiting ") && line.contains("x-k3s-m-3"))
          .anyMatch(line -> line.startsWith("refused: ") && line.contains("x-k3s-m-3"));
      System.out.printf("refused to restart after %.1f s%n", run.seconds());
      assertThat(conf(host)).isEqualTo(value);
      assertThat(cluster.etcdPid(host)).isEqualTo(before.get(host));
    }
    assertThat(cluster.isHealthy(1) && cluster.isHealthy(2)).isTrue();
    assertRestartsOnceTheOtherIsBack();
  }

  private void assertRestartsOnceTheOtherIsBack() {
    cluster.hosts.exec(3, "rc-service", "etcd", "start").expect(0);
    cluster.awaitHealthy(cluster.all());
    for (int host : new int[] {1, 2}) {
      Map<Integer, String> before = cluster.etcdPids();
      cluster.run(host).expect(0);
      isRestartedWith(value, host, before);
    }
    whole = true;
  }

  /**
   * The data gets its new owner only when etcd may be stopped. Otherwise etcd could no longer read
   * it, and would end within 30 s.
   */
  @Test
  @Tag("variants")
  void keepsTheOwnerOfTheDataWhileAnotherMemberIsDown() throws InterruptedException {
    cluster.hosts.exec(3, "rc-service", "etcd", "stop").expect(0);
    cluster.hosts.shell(1, "sed -i 's/^etcd:x:[0-9]*:/etcd:x:733:/' /etc/passwd").expect(0);
    Map<Integer, String> before = cluster.etcdPids();

    assertThat(cluster.run(1).expect(REFUSED).err()).contains(Phrases.IT_RUNS_AS_USER, "x-k3s-m-3");

    Thread.sleep(UNTIL_IT_PURGES.toMillis());
    assertThat(cluster.isHealthy(1)).isTrue();
    assertThat(cluster.etcdPid(1)).isEqualTo(before.get(1));
    cluster.hosts.exec(3, "rc-service", "etcd", "start").expect(0);
    cluster.awaitHealthy(cluster.all());
    before = cluster.etcdPids();
    cluster.run(1).expect(0);
    isRestartedWith(conf(1), 1, before);
    String owner = "stat -c %u /var/lib/etcd /var/lib/etcd/member/wal /proc/" + cluster.etcdPid(1);
    assertThat(cluster.hosts.shell(1, owner).expect(0).out()).isEqualTo("733\n733\n733\n");
    whole = true;
  }

  /**
   * The only sign of the missing restart is that etcd runs with other settings than those in
   * conf.yml.
   */
  @Test
  void theNextRunMakesAMissedRestart() {
    tune();
    Map<Integer, String> before = cluster.etcdPids();
    cluster.runHaltingBefore(1, "2").expect(KILLED);
    assertThat(conf(1)).isEqualTo(value);
    assertThat(cluster.etcdPids()).isEqualTo(before);
    assertThat(cluster.run(1, "verify").exit()).isEqualTo(1);

    Result run = cluster.run(1).expect(0);

    assertThat(run.out()).contains(TUNED);
    isRestartedWith(value, 1, before);
    whole = true;
  }

  /** etcd was restarted by hand with the new settings, so nothing is left to change. */
  @Test
  @Tag("variants")
  void acceptsARestartByHand() {
    tune();
    cluster.runHaltingBefore(2, "2").expect(KILLED);
    cluster.hosts.exec(2, "rc-service", "etcd", "restart").expect(0);
    cluster.awaitHealthy(2);
    Map<Integer, String> before = cluster.etcdPids();

    assertThat(cluster.run(2).expect(0).out()).doesNotContain(TUNED);

    assertThat(cluster.etcdPids()).isEqualTo(before);
    cluster.run(2, "verify").expect(0);
    whole = true;
  }
}
