package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.StepRefused;

/** Asks before this etcd takes the place of the one that an existing K3s uses. */
public record AskAboutExistingK3s(K3sRequest k3s, Progress view) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.changes(k3s.plan(now.hosts()), now);
  }

  @Override
  public Fleet run(Fleet now) {
    return StepRefused.unless(k3s.mayBegin(now.hosts(), view), now);
  }
}
