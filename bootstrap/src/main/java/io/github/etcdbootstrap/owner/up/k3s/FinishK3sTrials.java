package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/** Finishes a restart of K3s with other settings that was interrupted on a member. */
public record FinishK3sTrials(Progress view) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.ofHosts(K3sTrial::plan, fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.isLastPass()
        ? fleet.withExit(new K3sTrial(view).finishInterrupted(fleet.usable()))
        : fleet;
  }
}
