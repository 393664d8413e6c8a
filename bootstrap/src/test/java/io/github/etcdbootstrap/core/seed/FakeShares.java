package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.program.SystemClock;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Stands for `sh/status/shares`, with a clock that does not wait. */
final class FakeShares implements Report {
  /** The state of each mounted share. */
  final Map<Path, String> states = new ConcurrentHashMap<>();

  final List<String> waits = new CopyOnWriteArrayList<>();
  Runnable whileWaiting = () -> {};

  /** The seconds that pass with each look at the clock, besides those of its sleeps. */
  volatile int pace;

  private final AtomicLong seconds = new AtomicLong();

  NetworkShares shares() {
    Clock clock =
        new SystemClock() {
          @Override
          public Duration sinceStart() {
            return Duration.ofSeconds(seconds.addAndGet(pace));
          }

          @Override
          public void sleep(Duration duration) {
            seconds.addAndGet(duration.toSeconds());
          }
        };
    return new NetworkShares(this::answer, this, clock, NetworkShares.PATIENCE);
  }

  private String answer(List<String> arguments) {
    return states.keySet().stream()
        .filter(point -> arguments.size() == 1 || Path.of(arguments.get(1)).startsWith(point))
        .map(point -> states.get(point) + " " + point)
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void waiting(String forWhat, Deadline deadline) {
    waits.add(forWhat + ", at most " + deadline.timeout().toSeconds() + " s");
    whileWaiting.run();
  }

  @Override
  public Download downloading(URI source, OptionalLong bytes) {
    return arrived -> {};
  }
}
