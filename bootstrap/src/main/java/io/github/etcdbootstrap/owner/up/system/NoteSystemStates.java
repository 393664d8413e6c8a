package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;

/** Saves in the cluster what each host reports of its updates, for `status` and the alerts. */
public record NoteSystemStates() implements UnplannedStep {
  @Override
  public Fleet run(Fleet fleet) {
    MaintenanceRecords before = fleet.stored().notes();
    return fleet.usable().isEmpty()
            || before.withReports(fleet.allUsable(), fleet.usable().get(0)).equals(before)
        ? fleet
        : fleet.rereading();
  }
}
