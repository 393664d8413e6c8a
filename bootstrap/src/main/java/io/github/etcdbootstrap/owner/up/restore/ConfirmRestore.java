package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Asks the owner to confirm what a restore may lose. Without a restore, it refuses to start an
 * empty cluster in place of one that has lost all its cards.
 *
 * @param yes true to restore without a question, unless the cluster may be running or a silent
 *     member may have newer data
 */
public record ConfirmRestore(UpContext context, RestoreDecision restore, boolean yes)
    implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    if (!restore.isWanted(fleet.hosts())) {
      StepFailure.refuseIfAny(
          new LostClusterAdvice(context.seed(), context.clock().now())
              .forNewCards(fleet.survey()).stream());
      return Changes.NONE;
    }
    // Without any host, the reason is printed at the end.
    return fleet.hosts().isEmpty()
        ? Changes.NONE
        : restore.changes(fleet, cluster(fleet), yes).leadingToMore();
  }

  private ClusterSpec cluster(Fleet fleet) {
    return context.seed().plannedSpec(context.check(fleet.survey()), fleet.changes());
  }
}
