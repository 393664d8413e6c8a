package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Refuses to repair a cluster that only a restore can bring back, since too many members have new
 * cards. It follows the owner's settings, which may mount an SSD with a member's data.
 */
public record RequireRepairableQuorum(UpContext context, RestoreDecision restore) implements Check {

  @Override
  public void check(Fleet fleet) {
    boolean isRestoring = restore.isWanted(fleet.hosts()) || !fleet.results().isEmpty();
    if (!isRestoring) {
      LostClusterAdvice advice = new LostClusterAdvice(context.seed(), context.clock().now());
      StepFailure.refuseIfAny(advice.forLostQuorum(fleet.hosts()).stream());
    }
  }
}
