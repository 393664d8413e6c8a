package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A run is killed during the first start of etcd, which waits for a name that does not resolve yet.
 * So etcd creates its log only later, when no run is watching.
 */
@Tag("together")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"member/change/", "member/quorum/", "openrc/etcd-run", "openrc/etcd.*"})
class InterruptedStartHostsTest {
  private static final int KILLED = 137;
  private static final Duration SOME_TIME = Duration.ofSeconds(4);
  private static final Duration LONG_ENOUGH_TO_RESPAWN = Duration.ofSeconds(15);
  private static final Duration IN_TIME = Duration.ofMinutes(2);
  private static final String LOG = "/var/lib/etcd/member/wal/*.wal";
  private static final String STARTED = "/var/lib/etcd-bootstrap/marks/*.started";
  private static final String PERMIT = "/run/etcd-bootstrap/first/first.yml";

  @AutoClose private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 3);

  /** Two hosts form a cluster, and the third one hangs in its first start. */
  @BeforeEach
  void interruptTheFirstStart() {
    cluster.startFromBare();
    for (int host : cluster.all()) {
      cluster.teachNames(host);
    }
    cluster.runAtOnce(2, 3).forEach(result -> result.expect(0));
    cluster.runHaltingBefore(1, "start-service").expect(KILLED);
    cluster.forgetNames(1);
    cluster.hosts.exec(1, "rc-service", "etcd", "start").expect(0);
    Wait.until("etcd runs", IN_TIME, () -> !cluster.etcdPid(1).isEmpty());
    Wait.never("it has its log before the names", SOME_TIME, () -> listing(LOG));
    assertThat(cluster.etcdPid(1)).isNotEmpty();
    assertThat(isThere(STARTED)).isFalse();
    assertThat(isThere(PERMIT)).isFalse();
  }

  /** The member must be marked as started even though no run saw its log. */
  @Test
  void marksAMemberWhoseLogComesLater() {
    cluster.teachNames(1);
    Wait.until("the log has come", IN_TIME, () -> isThere(LOG));
    Wait.until("it is marked as started", IN_TIME, () -> isThere(STARTED));

    cluster.hosts.exec(1, "rm", "-rf", "/var/lib/etcd/member").expect(0);
    cluster.killEtcd(1);
    assertDoesNotStartEmpty();
    cluster.hosts.powerCut(1);
    cluster.hosts.boot(1);
    assertDoesNotStartEmpty();

    Result run = cluster.run(1).expect(0);
    assertThat(run.out()).contains(Phrases.REMOVE_MEMBER + " ");
    cluster.awaitVoters(1, "3.5.2");
  }

  /**
   * Without a log, the member has never voted. So the next run starts it again with the same ID.
   */
  @Test
  @Tag("variants")
  void repeatsAFirstStartThatDiedBeforeItsLog() {
    cluster.killEtcd(1);
    cluster.teachNames(1);
    assertDoesNotStartEmpty();

    cluster.run(1).expect(0);

    cluster.awaitVoters(1, "3.5.2");
  }

  private void assertDoesNotStartEmpty() {
    Wait.never("etcd has started empty", LONG_ENOUGH_TO_RESPAWN, () -> cluster.signsOfEtcd(1));
  }

  private boolean isThere(String files) {
    return !listing(files).isEmpty();
  }

  private String listing(String files) {
    return cluster.hosts.shell(1, "ls " + files).out();
  }
}
