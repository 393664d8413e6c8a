package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The end of a history: the adversary has stopped, everything is connected again, and three runs
 * per host must be enough.
 */
final class FinalRuns {
  static final String RESTORE_NOT_NEEDED = "the interrupted restore is not needed";

  private static final int ROUNDS = 3;

  private final SimWorld world;
  private final Adversary adversary;
  private final Map<Pi, Run> last = new HashMap<>();

  FinalRuns(SimWorld world, Adversary adversary) {
    this.world = world;
    this.adversary = adversary;
  }

  void judge() {
    world.tell(() -> "* all hosts, all cables and the seed work again");
    world.random.reset(7);
    world.loss = 0;
    world.ending = true;
    world.healAll();
    world.pis.forEach(FinalRuns::giveUpLostDisk);
    world.pis.forEach(Pi::boot);
    Run.together(world.pis.stream().map(pi -> pi.run).filter(Objects::nonNull).toList());
    settle();
    world.pis.forEach(this::restoreAgain);
    world.pis.forEach(this::stopWhatWasGivenUp);
    List<Pi> required = new RequiredHosts(world, adversary.lost).hosts();
    for (int round = 0; round < ROUNDS && (round == 0 || !unhealthy(required).isEmpty()); round++) {
      if (world.kind.isPrivate()) {
        together();
      } else {
        inTurn();
      }
      settle();
    }
    if (!unhealthy(required).isEmpty()) {
      throw new Violation(Violation.Rule.UNHEALTHY, unhealthy(required) + " is not healthy");
    }
  }

  /** The owner follows a refusal: the disk that it names is gone for good. */
  private static void giveUpLostDisk(Pi pi) {
    if (pi.log() == null && !EtcdRun.isOnItsDisk(pi)) {
      pi.delete(Layout.DATA_DISK);
    }
  }

  /**
   * The owner follows a refusal: a cluster that was given up runs again next to the restored one.
   */
  private void stopWhatWasGivenUp(Pi pi) {
    boolean earlier = pi.etcd != null && !world.truth.isInForce(pi.etcd.log.cluster);
    if (world.kind == Kind.RESTORING && earlier) {
      pi.stop();
    }
  }

  /** The owner follows the refusals: `restore` was interrupted between two births. */
  private void restoreAgain(Pi pi) {
    Map<String, Content> seed = world.seeds.filesOf(pi);
    Content birth = seed.get(Birth.FILE);
    boolean isCut = seed.keySet().stream().anyMatch(n -> isAside(n) && seed.get(n).equals(birth));
    if (isCut && pi.log(Layout.restored(ExampleCluster.DATA).child("wal")) != null) {
      Run restore = new Run(world, pi, RunOptions.NONE, true);
      restore.go(Run.TO_THE_END);
      if (restore.reason.endsWith(RESTORE_NOT_NEEDED)) {
        seed.entrySet().removeIf(file -> isAside(file.getKey()) && file.getValue().equals(birth));
      }
    }
  }

  private static boolean isAside(String name) {
    return name.startsWith("birth-");
  }

  private void settle() {
    for (int i = 0; i < 6; i++) {
      world.pass(Duration.ofSeconds(6));
    }
  }

  private void inTurn() {
    for (Pi pi : world.pis.subList(0, world.members)) {
      world.seeds.holder = pi;
      run(pi).go(Run.TO_THE_END);
    }
  }

  private Run run(Pi pi) {
    last.put(pi, new Run(world, pi, new RunOptions(false, pi.rejoins, pi.trusted, false)));
    return last.get(pi);
  }

  private void together() {
    if (world.kind.usesUp()) {
      world.laptop.up();
    }
    Run.together(world.pis.subList(0, world.members).stream().map(this::run).toList());
  }

  private List<Pi> unhealthy(List<Pi> required) {
    return required.stream().filter(pi -> !isHealthy(pi)).toList();
  }

  /**
   * Returns whether the member is healthy and its last run says so. After an error the owner would
   * search for a problem.
   */
  private boolean isHealthy(Pi pi) {
    Etcd leader = world.raft.leaderOf(pi.etcd);
    return leader != null
        && last.get(pi).end != Run.End.FAILED
        && leader.members().isVoter(pi.etcd.id())
        && world.truth.isInForce(leader.log.cluster);
  }
}
