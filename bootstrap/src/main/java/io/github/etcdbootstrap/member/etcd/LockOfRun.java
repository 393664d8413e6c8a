package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.port.ChangeLock.LockAnswer;
import java.time.Duration;
import java.util.function.Supplier;

/** Tracks whether this run holds the cluster's lock, never took it, or has lost it. */
final class LockOfRun {
  private static final Duration AN_INSTANT = Duration.ofMillis(1);
  private static final LockAnswer LOST =
      new LockAnswer(LockAnswer.Kind.LOST, "its lease has expired");

  /** Null unless this run has taken the lock. */
  private ClusterLock taken;

  /** A run that has lost the lock does not take it again: others may have changed things. */
  private boolean lost;

  LockAnswer take(Supplier<ClusterLock> newLock) {
    if (lost) {
      return LOST;
    }
    if (taken != null) {
      return checkAgain();
    }
    ClusterLock wanted = newLock.get();
    LockAnswer answer = wanted.take();
    if (answer.kind() == LockAnswer.Kind.HELD) {
      taken = wanted;
    }
    return answer;
  }

  private LockAnswer checkAgain() {
    if (taken.isHeld(Duration.ZERO)) {
      return LockAnswer.HELD;
    }
    if (expiresWithin(AN_INSTANT)) {
      return LOST;
    }
    return new LockAnswer(LockAnswer.Kind.NO_QUORUM, "no quorum answers");
  }

  boolean isHeld(Duration atLeast) {
    return taken != null && taken.isHeld(atLeast);
  }

  /** Asks no member. False in a run that has not taken the lock. */
  boolean expiresWithin(Duration time) {
    return taken != null && !taken.lasts(time);
  }

  /** Returns false if the lock stays until its lease expires. */
  boolean release() {
    lost |= expiresWithin(AN_INSTANT);
    boolean released = taken == null || taken.release();
    taken = null;
    return released;
  }

  /** Lets the next run in this process take the lock. */
  void forgetLoss() {
    lost = false;
  }
}
