package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;

/** Drops a restore that was requested earlier, but no longer applies to these hosts. */
public record DropOutdatedRestore(RestoreDecision restore) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    restore.judge(fleet.hosts());
    return fleet;
  }
}
