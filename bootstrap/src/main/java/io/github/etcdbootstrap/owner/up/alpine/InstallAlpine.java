package io.github.etcdbootstrap.owner.up.alpine;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/** Installs Alpine on hosts whose system runs in memory, and erases their cards for it. */
public record InstallAlpine(AlpineInstallation alpine) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.changes(alpine.plan(fleet.survey()), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.with(alpine.on(fleet.survey()));
  }
}
