package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.Optional;

/**
 * The owner's request to update, restart or switch off machines.
 *
 * @param release the release of Alpine to update to, such as 3.23; empty to keep the current one
 * @param only the machine that is meant; empty for all
 */
public record SystemRequest(Work work, Optional<String> release, Optional<Destination> only) {
  public static final SystemRequest NONE =
      new SystemRequest(Work.NONE, Optional.empty(), Optional.empty());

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

  boolean isRestart() {
    return work == Work.RESTART || work == Work.OFF;
  }

  public boolean isWanted() {
    return work != Work.NONE;
  }
}
