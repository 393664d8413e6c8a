package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;

/** Drops a restore that was requested earlier, but no longer applies to these hosts. */
public record DropOutdatedRestore(RestoreDecision restore) implements FleetStep {
  private static final String CANCEL =
      "cancel the unfinished restore, and delete its data from the Pis: the cluster runs as before";

  @Override
  public Changes changes(Fleet fleet) {
    return Changes.NONE
        .thenRun(() -> restore.judge(fleet.hosts()))
        .describedAs(restore.abandoned(fleet.hosts()).map(any -> CANCEL).stream().toList());
  }
}
