package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.Optional;

/**
 * The owner's request to update, restart or switch off machines.
 *
 * @param release the release of Alpine to update to, such as 3.23; empty to keep the current one
 * @param only the machine that is meant; empty for all
 */
public record SystemRequest(Work work, Optional<String> release, Optional<Destination> only)
    implements Job {
  public static final SystemRequest NONE =
      new SystemRequest(Work.NONE, Optional.empty(), Optional.empty());
  public static final SystemRequest RESTART_ALL =
      new SystemRequest(Work.RESTART, Optional.empty(), Optional.empty());

  /** The kinds of work, each done on one machine after the other. */
  public enum Work {
    NONE,
    UPDATE,
    RESTART,
    /** Switch it off, and wait until its owner has switched it on again. */
    OFF,
    /** Switch it off for a new card, after a last copy of its volumes. */
    REPLACE
  }

  /** Returns the request for one machine. */
  public static SystemRequest of(Work work, String host) {
    return new SystemRequest(work, Optional.empty(), Optional.of(Destination.of(host)));
  }

  @Override
  public String command() {
    String verb =
        switch (work) {
          case NONE -> "up";
          case UPDATE -> "host update";
          case RESTART -> "host reboot";
          case OFF -> "host shutdown";
          case REPLACE -> "host replace-card";
        };
    return verb
        + release
            .or(() -> only.map(Destination::toString))
            .map(word -> " " + Shell.quote(word))
            .orElse("");
  }

  @Override
  public boolean isRepeated() {
    return true;
  }

  /** Returns whether the owner has named this host by its name, address or login. */
  public boolean isOnlyAbout(ReachedHost host) {
    return only.map(Destination::host)
        .filter(
            typed -> typed.equalsIgnoreCase(host.name()) || typed.equals(host.destination().host()))
        .isPresent();
  }

  boolean isRestart() {
    return work == Work.RESTART || work == Work.OFF;
  }

  public boolean isWanted() {
    return work != Work.NONE;
  }
}
