package io.github.etcdbootstrap.hosts.support;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a limited time, and reports what did not happen. */
public final class Wait {
  /** The time before the second check. Each check of a host starts a dozen processes. */
  private static final long STEP_MILLIS = 200;

  /** A wait may last so much longer than necessary, since checks take time from what they check. */
  private static final double SURPLUS = 0.1;

  private Wait() {}

  /**
   * Waits for a condition, and returns how long that took. It is checked once more after the time
   * is over, because a check may take long.
   */
  public static Duration until(String what, Duration atMost, BooleanSupplier condition) {
    long start = System.nanoTime();
    boolean last = false;
    while (!condition.getAsBoolean()) {
      if (last) {
        throw new AssertionError("after " + since(start).toSeconds() + " s still not: " + what);
      }
      pause(since(start));
      last = since(start).compareTo(atMost) > 0;
    }
    return since(start);
  }

  /**
   * Asserts that something does not happen during a time. It looks once a second.
   *
   * @param signs returns signs of it, or an empty text
   */
  public static void never(String what, Duration during, Supplier<String> signs) {
    long start = System.nanoTime();
    while (since(start).compareTo(during) < 0) {
      String seen = signs.get();
      if (!seen.isEmpty()) {
        throw new AssertionError("after " + since(start).toMillis() + " ms " + what + ": " + seen);
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  /** Waits for the given time, or until the condition is true. */
  public static void pass(Duration atMost, BooleanSupplier unless) {
    long start = System.nanoTime();
    while (since(start).compareTo(atMost) < 0 && !unless.getAsBoolean()) {
      pause(Duration.ZERO);
    }
  }

  /** Does the same for a condition whose check is costly, with this pause between two checks. */
  static void pass(Duration atMost, Duration pause, BooleanSupplier unless) {
    long start = System.nanoTime();
    while (since(start).compareTo(atMost) < 0 && !unless.getAsBoolean()) {
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static void pause(Duration waited) {
    try {
      Thread.sleep(STEP_MILLIS + (long) (SURPLUS * waited.toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
