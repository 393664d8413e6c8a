package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;

/** Locks the hosts until this program ends, so that no other `up` works on them. */
public record LockHosts(Progress view) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.isFirstPass() ? fleet.with(fleet.survey().locked(view)) : fleet;
  }
}
