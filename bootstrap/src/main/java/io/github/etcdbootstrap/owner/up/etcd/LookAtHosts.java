package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Connects to the named hosts and to all members, waits for those that are starting, and asks each
 * for its state.
 */
public record LookAtHosts(UpContext context) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.nothing(now.with(context.look()));
  }

  @Override
  public Fleet run(Fleet now) {
    return now.with(context.look());
  }
}
