package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A member that has lost its data must not start empty under its old ID: not when OpenRC restarts
 * it, not after a boot and not in a run, whether its peers are up, off or out of reach. With a
 * quorum, a run replaces it by a member with a new ID.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class Amnesia {
  private static final int VICTIM = 1;
  private static final int REFUSED = 4;
  private static final Duration LONG_ENOUGH_TO_START = Duration.ofSeconds(20);
  private static final Duration UNTIL_RESPAWN = Duration.ofMinutes(2);
  private static final String KEPT = "/root/lost-and-found";

  private final String lost;

  @AutoClose
  private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestCluster.CURRENT);

  /**
   * @param lost the folder that gets lost
   */
  public Amnesia(String lost) {
    this.lost = lost;
  }

  @Test
  void doesNotStartEmptyAfterAKill() {
    loseData();
    killEtcd();
    staysDown();
    comesBackUnderANewId();
  }

  @Test
  void doesNotStartEmptyAfterABoot() {
    loseData();
    cutPowerAndBoot();
    staysDown();
    comesBackUnderANewId();
  }

  @Test
  void doesNotStartEmptyWhilePeersAreOff() {
    cluster.hosts.powerCut(2, 3);
    loseData();
    killEtcd();
    staysDown();
    cutPowerAndBoot();
    assertThat(refusal()).contains(Phrases.DOES_NOT_ANSWER);
    cluster.hosts.boot(2, 3);
    othersAreHealthy();
    staysDown();
  }

  @Test
  void doesNotStartEmptyWhileItsCableIsOut() {
    cluster.hosts.cableOut(VICTIM);
    loseData();
    killEtcd();
    staysDown();
    cutPowerAndBoot();
    assertThat(refusal()).contains(Phrases.DOES_NOT_ANSWER);
    othersAreHealthy();
    cluster.hosts.cableIn(VICTIM);
    staysDown();
    othersAreHealthy();
  }

  /**
   * Moves the data away, so that it can be restored later. For etcd, this is the same as deleting
   * it.
   */
  private void loseData() {
    cluster.hosts.shell(VICTIM, "mv " + lost + " " + KEPT).expect(0);
  }

  /** Restores the data. It belongs to the member unless that was replaced meanwhile. */
  @AfterEach
  void findDataAgain() {
    cluster.hosts.cableIn(VICTIM);
    cluster.hosts.bootThoseThatAreOff(cluster.all());
    String again = "[ ! -e %s ] || { rc-service etcd stop; mv %s %s; }".formatted(KEPT, KEPT, lost);
    cluster.hosts.shell(VICTIM, again).expect(0);
    cluster.run(VICTIM).expect(0);
    cluster.awaitHealthy(1, 2, 3);
  }

  private void comesBackUnderANewId() {
    othersAreHealthy();
    String name = "x-k3s-m-" + VICTIM;
    String old = new Members(cluster.status(2)).idsByName().get(name);

    Result run = cluster.run(VICTIM).expect(0);

    assertThat(run.out()).contains(Phrases.REMOVE_MEMBER + " " + old);
    cluster.awaitVoters(2, TestCluster.CURRENT);
    Members after = new Members(cluster.status(2));
    assertThat(after.idsByName()).hasSize(3).containsKey(name).doesNotContainValue(old);
    cluster.hosts.shell(VICTIM, "rm -r " + KEPT).expect(0);
  }

  private void killEtcd() {
    String refusals = "grep -c 'not starting etcd' /var/log/etcd/service.log";
    String before = cluster.hosts.shell(VICTIM, refusals).out();
    cluster.killEtcd(VICTIM);
    Wait.until(
        "the respawn has been refused",
        UNTIL_RESPAWN,
        () -> !cluster.hosts.shell(VICTIM, refusals).out().equals(before));
  }

  private void cutPowerAndBoot() {
    cluster.hosts.powerCut(VICTIM);
    cluster.hosts.boot(VICTIM);
  }

  private void staysDown() {
    Wait.never("etcd has started empty", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(VICTIM));
  }

  private Result runWhileItStaysDown() {
    Background<Result> run = Background.begin(() -> cluster.run(VICTIM));
    staysDown();
    return run.end();
  }

  /** Runs the program, which must refuse without starting etcd, and returns its message. */
  private String refusal() {
    DiskSnapshot disk = cluster.disk(VICTIM);
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    Result run = runWhileItStaysDown().expect(REFUSED);

    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains(Phrases.HAS_RUN_AS_MEMBER + " ", Phrases.ITS_DATA_IS_GONE)
        .contains("seen: the record x-k3s-m-1-");
    assertThat(cluster.disk(VICTIM).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    assertThat(cluster.signsOfEtcd(VICTIM)).isEmpty();
    return run.err();
  }

  private void othersAreHealthy() {
    cluster.awaitHealthy(2, 3);
  }
}
