package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;

/** Skips a step while the cluster is being restored. */
public record UnlessRestoring(RestoreDecision restore, Step step) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return restore.isWanted(now.hosts()) ? Plan.nothing(now) : step.plan(now);
  }

  @Override
  public Fleet run(Fleet now) {
    return restore.isWanted(now.hosts()) ? now : step.run(now);
  }
}
