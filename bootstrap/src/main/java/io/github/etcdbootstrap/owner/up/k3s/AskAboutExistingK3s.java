package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;

/** Asks before this etcd takes the place of the one that an existing K3s uses. */
public record AskAboutExistingK3s(K3sRequest k3s, Progress view) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.changes(k3s.plan(fleet.hosts()), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return StepRefused.unless(k3s.mayBegin(fleet.hosts(), view), fleet);
  }
}
