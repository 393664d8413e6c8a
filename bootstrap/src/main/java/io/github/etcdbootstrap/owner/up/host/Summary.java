package io.github.etcdbootstrap.owner.up.host;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects what a run has done and lost, and what the owner does next, until the run ends. */
public final class Summary {
  private final Map<String, Set<String>> done = new LinkedHashMap<>();
  private final Map<String, Set<String>> deferred = new LinkedHashMap<>();
  private final Set<String> lost = new LinkedHashSet<>();
  private final List<Supplier<String>> last = new ArrayList<>();

  /**
   * Notes finished work.
   *
   * @param work such as `installing K3s`
   */
  public synchronized void done(String work, ReachedHost host) {
    done.computeIfAbsent(work, any -> new TreeSet<>()).add(host.name());
  }

  /** Notes a need of K3s that is only met when its host restarts. */
  public synchronized void deferred(String need, ReachedHost host) {
    deferred.computeIfAbsent(need, any -> new TreeSet<>()).add(host.name());
  }

  /** Forgets what was deferred on a host, since it has restarted. */
  public synchronized void restarted(ReachedHost host) {
    deferred.values().forEach(hosts -> hosts.remove(host.name()));
    deferred.values().removeIf(Set::isEmpty);
  }

  /** Returns a line for each need that waits for a restart, with its hosts. */
  public synchronized List<String> deferred() {
    return withHosts(deferred);
  }

  /**
   * Notes data that is gone. The step that finds this out says so too, in case the run is killed.
   */
  public synchronized void lost(String what) {
    lost.add(what);
  }

  /** Adds a text that follows the lists. */
  public synchronized void add(Supplier<String> text) {
    last.add(text);
  }

  /** Prints what was collected, and forgets it. */
  public synchronized void show(Consumer<String> out) {
    list("Done:", withHosts(done)).ifPresent(out);
    list("Lost:", lost).ifPresent(out);
    last.stream().map(Supplier::get).forEach(out);
    Stream.of(done.keySet(), lost, last).forEach(Collection::clear);
  }

  private static List<String> withHosts(Map<String, Set<String>> hosts) {
    return hosts.entrySet().stream()
        .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
        .toList();
  }

  /** Returns a title with indented lines; empty if there are none. */
  public static Optional<String> list(String title, Collection<String> lines) {
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(title + "\n  " + String.join("\n  ", lines));
  }
}
