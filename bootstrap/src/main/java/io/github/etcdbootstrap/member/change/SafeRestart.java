package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.port.ChangeLock.LockAnswer;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits until etcd can be restarted without costing the cluster its quorum: all other voters answer
 * and have a leader in two checks, or there is no quorum that could be lost. The wait is limited,
 * and shows which member it waits for.
 *
 * @param health the URL of this member's health page
 * @param why tells the owner why a restart is needed
 */
record SafeRestart(
    World world, LockGuard.Holder member, URI health, boolean unattended, String why) {
  private static final Duration LONGEST = Duration.ofSeconds(60);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
  private static final Duration STEP = Duration.ofSeconds(2);

  /**
   * Waits until etcd may be stopped.
   *
   * @param members the number of members in cluster.yml
   * @throws RefusedChange if a restart would cost the quorum during the whole wait
   */
  void await(int members) {
    if (members > 1 || !isTheOnlyVoter()) {
      awaitTurn();
    } else if (AlarmAdvice.refusal(world.cluster().statuses()).isPresent()) {
      refuseIfUnattended();
    }
  }

  /** The cluster's own list decides, since a cluster.yml with one member may be out of date. */
  private boolean isTheOnlyVoter() {
    return world.cluster().members().filter(l -> l.voters().size() == 1).isPresent();
  }

  private void awaitTurn() {
    LockAnswer.Kind turn = turn();
    boolean locked = turn == LockAnswer.Kind.HELD;
    if (turn == LockAnswer.Kind.ALARM) {
      refuseIfUnattended();
    }
    if (turn != LockAnswer.Kind.NO_QUORUM) {
      awaitOthers(locked);
    }
    if (locked) {
      LockGuard.confirm(world, member, "the restart of etcd");
    }
  }

  /** While there is an alarm, only a person's run restarts etcd. */
  private void refuseIfUnattended() {
    if (unattended) {
      throw new RefusedChange(
          Refusal.mayPass(
              "etcd needs a restart (%s), but the cluster has an alarm and this run is unattended"
                  .formatted(why),
              Refusal.SEE_STATUS.then(", then run again without --unattended")));
    }
  }

  /**
   * Takes the lock, unless there is no quorum. Then nobody can take the lock, and no quorum can be
   * lost. A lock that is not granted in time does not prove that: the members' cards may be slow.
   */
  private LockAnswer.Kind turn() {
    LockAnswer.Kind turn = take();
    Deadline deadline = Deadline.forOthers(world.clock(), LONGEST);
    while (turn == LockAnswer.Kind.NO_QUORUM && !isQuorumGone()) {
      if (deadline.isOver()) {
        throw new RefusedChange(
            Refusal.mayPass(
                "etcd needs a restart (%s), but the cluster answers too slowly to allow it safely"
                    .formatted(why),
                "the cluster may be busy, or its cards slow: run again"));
      }
      world.report().waiting("for the cluster, which answers too slowly", deadline);
      world.clock().sleep(STEP);
      turn = take();
    }
    return turn;
  }

  private LockAnswer.Kind take() {
    return LockGuard.take(world, member, "the restart of etcd here");
  }

  /** Checks twice, since the restart of another member may make one check fail. */
  private boolean isQuorumGone() {
    if (doesQuorumAnswer()) {
      return false;
    }
    world.clock().sleep(BETWEEN_LOOKS);
    return !doesQuorumAnswer();
  }

  private boolean doesQuorumAnswer() {
    return world.cluster().ownHealth(health).healthy() || world.cluster().members().isPresent();
  }

  /** Waits until two checks in a row find all other voters healthy. */
  private void awaitOthers(boolean locked) {
    Deadline deadline = Deadline.forOthers(world.clock(), LONGEST);
    boolean wasSafe = false;
    while (true) {
      Optional<MemberStatus> unhealthyVoter = unhealthyVoter(locked);
      if (unhealthyVoter.isEmpty() && wasSafe) {
        return;
      } else if (unhealthyVoter.isPresent() && deadline.isOver()) {
        throw new RefusedChange(refusal(unhealthyVoter.get()));
      }
      unhealthyVoter
          .map(status -> "for " + describe(status) + "; then etcd is restarted here")
          .ifPresent(world.report()::waiting);
      wasSafe = unhealthyVoter.isEmpty();
      world.clock().sleep(wasSafe ? BETWEEN_LOOKS : STEP);
    }
  }

  /**
   * Returns another voter that does not vote now, if there is a quorum that could be lost. If this
   * run has the lock there was one, and it may be back before etcd is stopped.
   */
  private Optional<MemberStatus> unhealthyVoter(boolean locked) {
    return world.cluster().statusesOfAll().stream()
        .filter(s -> !s.member().learner() && !isSelf(s) && !s.hasLeader())
        .findFirst()
        .filter(status -> locked || world.cluster().members().isPresent());
  }

  private boolean isSelf(MemberStatus status) {
    return status.member().name().equals(member.name().value());
  }

  private Refusal refusal(MemberStatus status) {
    String name = status.member().label();
    return Refusal.mayPass(
        "etcd needs a restart (%s), but %s is not healthy: with this member down too, the cluster"
                .formatted(why, name)
            + " could lose its quorum",
        List.of(describe(status)),
        status.wasAsked()
            ? Remedy.of("fix %s first: run %s there, then again here", name, Remedy.PROGRAM)
            : Remedy.of("add " + name + " to cluster.yml, then run again"),
        QuorumCheck.ifGone(status.member()));
  }

  private static String describe(MemberStatus status) {
    return status.member().label() + ": " + String.join(", ", status.errors());
  }
}
