package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Asks the owner to confirm what a restore may lose.
 *
 * @param yes true to restore without a question, unless the cluster may be running or a silent
 *     member may have newer data
 */
public record ConfirmRestore(UpContext context, RestoreDecision restore, boolean yes)
    implements Step {
  @Override
  public Plan plan(Fleet now) {
    return now.hosts().isEmpty() || !restore.isWanted(now.hosts())
        ? Plan.nothing(now)
        : restore.plan(now, cluster(now));
  }

  @Override
  public Fleet run(Fleet now) {
    return restore.isWanted(now.hosts())
        ? restore
            .confirm(now.survey(), cluster(now), now.changes(), yes, context.terminal())
            .map(now::with)
            .orElseThrow(StepRefused::new)
        : now;
  }

  private ClusterSpec cluster(Fleet now) {
    return context.seed().plannedSpec(context.check(now.survey()), now.changes());
  }
}
