package io.github.etcdbootstrap.hosts.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The times of all uninterrupted runs, by situation. */
public final class RunTimes {
  private static final Duration AT_FIRST = Duration.ofSeconds(10);

  private final Map<String, List<Duration>> times = new TreeMap<>();

  synchronized void add(Situation situation, Duration time) {
    times.computeIfAbsent(situation.name(), name -> new ArrayList<>()).add(time);
  }

  /** Returns the median time. */
  synchronized Duration usual(Situation situation) {
    List<Duration> sorted = sorted(situation.name());
    return sorted.isEmpty() ? AT_FIRST : sorted.get(sorted.size() / 2);
  }

  private List<Duration> sorted(String name) {
    return times.getOrDefault(name, List.of()).stream().sorted().toList();
  }

  @Override
  public synchronized String toString() {
    StringBuilder lines = new StringBuilder("last run, s: median (least to most) of how many\n");
    for (String name : times.keySet()) {
      List<Duration> sorted = sorted(name);
      int count = sorted.size();
      lines.append(
          "  %s: %.1f (%.1f to %.1f) of %d%n"
              .formatted(
                  name,
                  seconds(sorted.get(count / 2)),
                  seconds(sorted.get(0)),
                  seconds(sorted.get(count - 1)),
                  count));
    }
    return lines.toString();
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }
}
