package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.text.SafeText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps a run from hanging on a network share. A probe tells whether a share answers, and each
 * access to a seed there has a timeout.
 *
 * @param script runs `sh/status/shares` with some arguments, and returns its output
 * @param patience how long a run that needs a share waits for it
 */
public record NetworkShares(
    Function<List<String>, String> script, Report report, Clock clock, Duration patience) {
  /** The time that a NAS gets to wake its disks. */
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The time that a share gets if the run may do without it. */
  private static final Duration BRIEF = Duration.ofSeconds(5);

  private static final Duration STEP = Duration.ofSeconds(1);

  /** A mounted share, with its state as `sh/lib/share-states` prints it. */
  private record Share(String state, String point) {
    boolean isUp() {
      return state.equals("up");
    }

    boolean isStale() {
      return state.equals("stale");
    }

    String name() {
      return "the share at " + SafeText.uri(point);
    }

    Unreachable failure() {
      if (isStale()) {
        return new Unreachable(name() + " is stale", "unmount it, mount it again, then run again");
      }
      return new Unreachable(
          name() + " does not answer",
          "switch its server on, then run again; or name a seed elsewhere: --seed FOLDER");
    }
  }

  /** A share cannot be read, so its content is unknown. */
  static final class Unreachable extends HostFailure {
    private static final long serialVersionUID = 1L;

    Unreachable(String cause, String remedy) {
      super(cause, remedy);
    }
  }

  /** Returns a line for each share that is stale or does not answer. */
  public List<String> faults() {
    return ask("all").stream()
        .filter(share -> !share.isUp())
        .map(share -> share.failure().problem().cause())
        .toList();
  }

  /**
   * Looks for a seed at a place, with a timeout if that is on a share.
   *
   * @param isNeeded false if the run may do without the share, and so waits only briefly
   * @param search gets the guard that a seed at this place needs
   * @throws Unreachable if the share does not answer in time
   */
  <T> T search(Path place, boolean isNeeded, Function<SeedGuard, T> search) {
    Deadline deadline = Deadline.in(clock, patience);
    while (true) {
      List<Share> found = ask("of", place.toString(), Long.toString(BRIEF.toSeconds()));
      if (found.isEmpty()) {
        return search.apply(SeedGuard.NONE);
      }
      Share share = found.get(0);
      if (share.isUp()) {
        return new Timeout(share, isNeeded ? patience : BRIEF)
            .call(() -> search.apply(new Timeout(share, patience)));
      } else if (share.isStale() || !isNeeded || deadline.isOver()) {
        throw share.failure();
      }
      report.waiting("for " + share.name(), deadline);
      clock.sleep(STEP);
    }
  }

  /**
   * Runs each access on a thread that can be abandoned. A write that times out may still arrive:
   * the failure ends the run, and the next run reads the seed again.
   */
  private final class Timeout implements SeedGuard {
    private final Share share;
    private final Duration longest;
    private volatile CompletableFuture<?> abandoned = CompletableFuture.completedFuture(true);

    Timeout(Share share, Duration longest) {
      this.share = share;
      this.longest = longest;
    }

    @Override
    public <T> T call(Supplier<T> access) {
      if (!abandoned.isDone()) {
        throw share.failure();
      }
      Deadline deadline = Deadline.in(clock, longest);
      CompletableFuture<T> answer =
          CompletableFuture.supplyAsync(access, work -> Daemon.start("share", work));
      while (!endsWithinStep(answer)) {
        if (deadline.isOver()) {
          abandoned = answer;
          throw share.failure();
        }
        report.waiting("for " + share.name(), deadline);
      }
      try {
        return answer.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException failure ? failure : e;
      }
    }
  }

  private static boolean endsWithinStep(CompletableFuture<?> answer) {
    return answer
        .handle((value, failure) -> true)
        .completeOnTimeout(false, STEP.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private List<Share> ask(String... arguments) {
    return script
        .apply(List.of(arguments))
        .lines()
        .map(line -> line.split(" ", 2))
        .map(words -> new Share(words[0], words[1]))
        .toList();
  }
}
