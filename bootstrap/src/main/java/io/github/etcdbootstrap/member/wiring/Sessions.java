package io.github.etcdbootstrap.member.wiring;

import io.github.etcdbootstrap.core.host.RunLock;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens sessions, in which commands read and change the host and the cluster. */
public interface Sessions {
  enum Purpose {
    APPLY,
    LOOK,
    /** Looks at this host, and asks all members. */
    ASK,
    VERIFY
  }

  /**
   * The options of a run.
   *
   * @param seed the place of the seed; if empty, it is searched for
   * @param patience how long to wait for other machines; if empty, the usual time
   */
  record RunRequest(Optional<String> seed, Optional<Duration> patience, RunOptions options) {}

  /** Returns the name, addresses and architecture of this machine. Does not need root. */
  Host.Identity machine();

  /** Takes the lock that prevents two runs from changing this host at the same time. */
  RunLock lock();

  /**
   * Appends lines to the host's log of runs.
   *
   * @param hasChanges whether to create the log if there is none
   */
  void log(List<String> lines, boolean hasChanges);

  /** Returns the seed at this place, or the one that is found if there is none. */
  Seed seed(Optional<String> place, Report report);

  /** Returns this program's JAR, which is copied to a card. */
  default Content jar() {
    return Program.runningJar();
  }

  /**
   * Opens a session on a machine that is not a member but has the requested seed, whose
   * certificates are enough to ask the members. Empty on a member, and if no seed is given.
   */
  default Optional<Session> fromOutside(RunRequest request, Report report) {
    return Optional.empty();
  }

  /** Returns a probe that reads the vitals of this host, and of no other. */
  default PiProbe ownVitals(Member self) {
    return PiProbe.NONE;
  }

  Session open(RunRequest request, Purpose purpose, Report report);
}
