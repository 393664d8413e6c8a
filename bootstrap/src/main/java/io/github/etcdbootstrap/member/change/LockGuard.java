package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ChangeLock.LockAnswer;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.time.Duration;

/**
 * Takes the lock in the cluster, so that only one host at a time changes the list of members or
 * restarts its etcd. While it waits it shows which host holds the lock. The run holds it until it
 * ends.
 */
public final class LockGuard {
  /** Another member may take this long to catch up. The lease of a dead host ends much sooner. */
  public static final Duration LONGEST = Duration.ofMinutes(10);

  private static final Duration STEP = Duration.ofSeconds(2);

  /** The lock must last longer than it takes to stop etcd after this check. */
  private static final Duration TIME_TO_STOP = Duration.ofSeconds(10);

  private LockGuard() {}

  public record Holder(MemberName name, String installId) {}

  /**
   * Takes the lock, unless this run has it already.
   *
   * @return whether it is held, or unavailable because no majority answers or there is an alarm
   * @throws RefusedChange if another host keeps it for too long, or this run has lost it
   */
  static LockAnswer.Kind take(World world, Holder holder, String forWhat) {
    Deadline deadline = Deadline.in(world.clock(), LONGEST);
    while (true) {
      LockAnswer answer = world.cluster().lock(holder.name(), holder.installId());
      if (answer.kind() == LockAnswer.Kind.LOST) {
        // Another host may have changed the cluster since this run decided.
        throw new RefusedChange(
            Refusal.stands(
                "this run was paused until its lock in the cluster expired, so "
                    + forWhat
                    + " was not done",
                "run again"));
      } else if (answer.kind() != LockAnswer.Kind.TAKEN) {
        return answer.kind();
      } else if (deadline.isOver()) {
        throw new RefusedChange(
            Refusal.mayPass(
                "%s has been changing the cluster for %d minutes, and %s must wait"
                    .formatted(answer.reason(), LONGEST.toMinutes(), forWhat),
                "check the run on " + answer.reason() + ", then run again"));
      }
      world.report().waiting("for " + describe(answer.reason()), deadline);
      world.clock().sleep(STEP);
    }
  }

  /**
   * Takes the lock for a change that cannot be made without it.
   *
   * @throws RefusedChange also if the lock is unavailable
   */
  static void require(World world, Holder holder, String forWhat) {
    LockAnswer.Kind kind = take(world, holder, forWhat);
    if (kind != LockAnswer.Kind.HELD) {
      String why = "no quorum was reached before the timeout";
      if (kind == LockAnswer.Kind.ALARM) {
        AlarmAdvice.refuse(world.cluster().statuses());
        why = "the cluster has an alarm and cannot be changed";
      }
      throw new RefusedChange(
          Refusal.mayPass(
              why + ", so " + forWhat + " must wait", Refusal.SEE_STATUS.then(", then run again")));
    }
  }

  /**
   * Confirms just before etcd is stopped that this run holds the lock, and will for long enough.
   *
   * @throws RefusedChange if the lock is lost, or no majority confirms it
   */
  static void confirm(World world, Holder holder, String forWhat) {
    while (!world.cluster().holdsLock(TIME_TO_STOP)) {
      require(world, holder, forWhat);
    }
  }

  /** Tells the owner which host this run waits for. */
  public static String describe(String other) {
    return other + ", which is changing the cluster";
  }
}
