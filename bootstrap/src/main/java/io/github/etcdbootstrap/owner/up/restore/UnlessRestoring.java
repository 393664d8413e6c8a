package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/** Skips a step while the cluster is being restored. */
public record UnlessRestoring(RestoreDecision restore, FleetStep step) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return restore.isWanted(fleet.hosts()) ? StepPlan.nothing(fleet) : step.plan(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return restore.isWanted(fleet.hosts()) ? fleet : step.run(fleet);
  }
}
