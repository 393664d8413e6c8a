package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedSync;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/** Takes over the seed of the hosts if another machine has changed it. */
public record TakeNewerSeed(SeedSync seed, Progress view) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return seed.newer(fleet.hosts()).isEmpty()
        ? StepPlan.nothing(fleet)
        : StepPlan.first(
            "copy the newer seed from the hosts to this machine; the other changes depend on it");
  }

  @Override
  public Fleet run(Fleet fleet) {
    SeedSync.NewerSeed newer = seed.newer(fleet.hosts());
    if (!newer.isEmpty()) {
      view.say(newer.toString());
      newer.apply();
    }
    return fleet;
  }
}
