package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Connects to the named hosts and to all members, waits for those that are starting, and asks each
 * for its state.
 */
public record LookAtHosts(UpContext context) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(fleet.with(context.search().look()));
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.with(context.search().look());
  }
}
