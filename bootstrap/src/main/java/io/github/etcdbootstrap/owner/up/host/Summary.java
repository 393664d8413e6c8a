package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.text.Terminal;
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

/** Collects what a run has done and lost, and what the owner does next, until the run ends. */
public final class Summary {
  private final Map<String, Set<String>> done = new LinkedHashMap<>();
  private final Map<String, Set<String>> deferred = new LinkedHashMap<>();
  private final Set<String> lost = new LinkedHashSet<>();
  private final List<Supplier<String>> last = new ArrayList<>();

  /**
   * Notes finished work.
   *
   * @param work such as `installed K3s`
   */
  public synchronized void done(String work, ReachedHost host) {
    done.computeIfAbsent(work, any -> new TreeSet<>()).add(host.name());
  }

  /** Notes a need of K3s that is only met when its host restarts. */
  public synchronized void deferred(String need, ReachedHost host) {
    deferred.computeIfAbsent(need, any -> new TreeSet<>()).add(host.name());
  }

  public synchronized boolean hasDoneAnything() {
    return !done.isEmpty();
  }

  /** Notes that a host has restarted, which meets what was deferred there. */
  public synchronized void restarted(ReachedHost host) {
    done("restarted", host);
    deferred.values().forEach(hosts -> hosts.remove(host.name()));
    deferred.values().removeIf(Set::isEmpty);
  }

  /** Returns a line for each need that waits for a restart, with its hosts. */
  public synchronized List<String> deferred() {
    return deferred.entrySet().stream()
        .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
        .toList();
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

  /** Prints what was done and lost, and forgets it. */
  public synchronized void showWork(Consumer<String> out) {
    list("Done:", work()).ifPresent(out);
    list("Lost:", lost).ifPresent(out);
    done.clear();
    lost.clear();
  }

  /** Prints what was collected, and forgets it. */
  public synchronized void show(Consumer<String> out) {
    showWork(out);
    last.stream().map(Supplier::get).forEach(out);
    last.clear();
  }

  /** Names each group of hosts once, with its work on few lines, so that all fits on one screen. */
  private List<String> work() {
    Map<Set<String>, List<String>> byHosts = new LinkedHashMap<>();
    done.forEach(
        (work, hosts) -> byHosts.computeIfAbsent(hosts, any -> new ArrayList<>()).add(work));
    List<String> lines = new ArrayList<>();
    byHosts.forEach(
        (hosts, work) -> {
          lines.add(String.join(", ", hosts) + ":");
          lines.addAll(Table.filled("", work, Terminal.USUAL.columns() - 2));
        });
    return lines;
  }

  /** Returns a title with indented lines; empty if there are none. */
  public static Optional<String> list(String title, Collection<String> lines) {
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(title + "\n  " + String.join("\n  ", lines));
  }
}
