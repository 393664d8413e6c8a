package io.github.etcdbootstrap.sim;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs many histories of one kind and size, on all processors. */
final class Batch {
  private final Kind kind;
  private final int hosts;
  private final long seed;
  private final int histories;
  private final Broken broken;

  Batch(Kind kind, int hosts, long seed, int histories, Broken broken) {
    this.kind = kind;
    this.hosts = hosts;
    this.seed = seed;
    this.histories = histories;
    this.broken = broken;
  }

  /** Returns all histories with a violation, in the order of their numbers. */
  List<Finding> all() {
    return run(histories);
  }

  /** Returns at least one of them, if there is any. */
  List<Finding> first() {
    return run(1);
  }

  private List<Finding> run(int enough) {
    ConcurrentLinkedQueue<Finding> found = new ConcurrentLinkedQueue<>();
    AtomicInteger next = new AtomicInteger();
    // Unlike plain threads, a stream passes a crash on to its caller.
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(worker -> search(next, found, enough));
    return found.stream().sorted(Comparator.comparing(f -> f.history().seed())).toList();
  }

  /** Every number that was taken is finished, so the lowest one is always found. */
  private void search(AtomicInteger next, Collection<Finding> found, int enough) {
    while (found.size() < enough) {
      int number = next.getAndIncrement();
      if (number >= histories) {
        return;
      }
      one(seed + number).ifPresent(found::add);
    }
  }

  private Optional<Finding> one(long number) {
    History history = History.of(number, kind, hosts, broken);
    return new Simulation(history, broken, null)
        .run()
        .filter(broken::isShownBy)
        .map(what -> new Finding(history, broken, what))
        .filter(Finding::isOfBrokenRule);
  }
}
