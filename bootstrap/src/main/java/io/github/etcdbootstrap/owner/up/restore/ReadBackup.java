package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;

/**
 * Checks the file that the owner wants to restore, before any host is contacted. The request is
 * saved first: the next `up` must not start an empty cluster in its place.
 */
public record ReadBackup(RestoreDecision restore) implements Step {
  @Override
  public Plan plan(Fleet now) {
    restore.read();
    return Plan.nothing(now);
  }

  @Override
  public Fleet run(Fleet now) {
    restore.note();
    return now;
  }
}
