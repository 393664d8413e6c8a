package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/**
 * Checks the file that the owner wants to restore, before any host is contacted. The request is
 * saved first: the next `up` must not start an empty cluster in its place.
 */
public record ReadBackup(RestoreDecision restore) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    restore.read();
    return StepPlan.nothing(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    restore.note();
    return fleet;
  }
}
