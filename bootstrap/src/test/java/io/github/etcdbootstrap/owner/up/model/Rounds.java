package io.github.etcdbootstrap.owner.up.model;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts events in sequence. Of tasks that would run at the same time, only the longest counts. */
final class Rounds {
  private final AtomicInteger count = new AtomicInteger();

  void add() {
    count.incrementAndGet();
  }

  int count() {
    return count.get();
  }

  /** Returns an executor for tasks that would all begin now. */
  Executor sideBySide(Executor inTurn) {
    int start = count.get();
    return task -> {
      int longest = count.getAndSet(start);
      inTurn.execute(task);
      count.accumulateAndGet(longest, Math::max);
    };
  }
}
