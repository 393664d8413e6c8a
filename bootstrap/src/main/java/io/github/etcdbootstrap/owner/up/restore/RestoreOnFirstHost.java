package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Rollout;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Restores the cluster on one host if the owner has confirmed that; the others join it later. */
public record RestoreOnFirstHost(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    Restore restore = Restore.of(context, context.clock().now());
    fleet.changes().restored().ifPresent(restore::confirm);
    Restore.Restored restored =
        restore.run(
            fleet.hosts(),
            () -> Rollout.to(fleet.hosts(), context, fleet.changes().newBirth()).copyFiles());
    restore
        .startedFrom()
        .map("what was written to etcd later than the data of %s"::formatted)
        .ifPresent(context.view().summary()::lost);
    return fleet
        .with(new HostSurvey(restored.hosts(), fleet.survey().missing()))
        .with(restored.failed());
  }
}
