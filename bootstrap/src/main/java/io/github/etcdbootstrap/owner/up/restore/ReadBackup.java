package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;

/**
 * Checks the file that the owner wants to restore, before any host is contacted. The request is
 * saved first: the next `up` must not start an empty cluster in its place.
 */
public record ReadBackup(RestoreDecision restore) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    return Changes.NONE
        .thenRun(restore::note)
        .expecting(
            any -> {
              restore.read();
              return fleet;
            });
  }
}
