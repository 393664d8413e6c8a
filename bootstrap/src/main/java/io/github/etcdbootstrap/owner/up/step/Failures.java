package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that has failed or was refused in a run, of which the owner has been told. Steps ask for the
 * condition that they depend on, never for the exit code.
 */
public final class Failures {
  static final Failures NONE = new Failures(List.of());

  /**
   * @param host empty if no single host is at fault
   */
  private record Entry(Subject subject, Optional<Destination> host, int exit) {
    boolean isOn(ReachedHost other) {
      return host.equals(Optional.of(other.destination()));
    }
  }

  private final List<Entry> all;

  private Failures(List<Entry> all) {
    this.all = all;
  }

  Failures plus(Subject subject, Optional<Destination> host, int exit) {
    return exit == ExitCode.OK
        ? this
        : new Failures(
            Stream.concat(all.stream(), Stream.of(new Entry(subject, host, exit))).toList());
  }

  Failures without(ReachedHost host, Set<Subject> cured) {
    return new Failures(
        all.stream().filter(one -> !one.isOn(host) || !cured.contains(one.subject)).toList());
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  public boolean include(Subject subject) {
    return all.stream().anyMatch(one -> one.subject == subject);
  }

  public boolean areAllOf(Subject subject) {
    return all.stream().allMatch(one -> one.subject == subject);
  }

  boolean include(ReachedHost host) {
    return all.stream().anyMatch(one -> one.isOn(host));
  }

  /** Returns whether a failure on this host stops further changes of a subject there. */
  boolean stop(Subject subject, ReachedHost host) {
    return all.stream().anyMatch(one -> one.isOn(host) && subject.isStoppedBy(one.subject));
  }

  public boolean includeRefusal() {
    return all.stream().anyMatch(one -> one.exit == ExitCode.REFUSED);
  }

  /** Returns the names of the hosts that are at fault. */
  public List<String> hosts() {
    return all.stream()
        .flatMap(one -> one.host.stream())
        .map(Destination::label)
        .distinct()
        .sorted()
        .toList();
  }

  int exit() {
    return all.stream().map(Entry::exit).reduce(ExitCode.OK, ExitCode::gravest);
  }
}
