package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Asks the owner to confirm what a restore may lose.
 *
 * @param yes true to restore without a question, unless the cluster may be running or a silent
 *     member may have newer data
 */
public record ConfirmRestore(UpContext context, RestoreDecision restore, boolean yes)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return fleet.hosts().isEmpty() || !restore.isWanted(fleet.hosts())
        ? StepPlan.nothing(fleet)
        : restore.plan(fleet, cluster(fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    return restore.isWanted(fleet.hosts())
        ? restore
            .confirm(fleet.survey(), cluster(fleet), fleet.changes(), yes, context.terminal())
            .map(fleet::with)
            .orElseThrow(StepRefused::new)
        : fleet;
  }

  private ClusterSpec cluster(Fleet fleet) {
    return context.seed().plannedSpec(context.check(fleet.survey()), fleet.changes());
  }
}
