package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Gives K3s on the members the registries.yaml of the seed. */
public record ShareRegistries(UpContext context) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.ofHosts(rollout()::plan, fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.isLastPass() ? fleet.withExit(rollout().run(fleet.usable())) : fleet;
  }

  private RegistriesRollout rollout() {
    return RegistriesRollout.of(context.seed().folder(), context.view());
  }
}
