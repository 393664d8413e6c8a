package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Optional;

/**
 * Finds out how the run ended: whether all hosts are healthy, and whether their etcd has a leader.
 * After a failure no further pass follows.
 */
public record FindLeader(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    UpOutcome outcome = context.outcome(fleet.survey(), fleet.results());
    Fleet after = fleet.withExit(outcome.exit());
    if (!outcome.succeeded()) {
      after = after.withNext(Optional.empty());
    }
    boolean isAsked =
        after.isLastPass()
            && context.seed().hasBegun(fleet.hosts())
            && !fleet.succeeded().isEmpty();
    boolean hasLeader =
        !isAsked || new LeaderCheck(outcome.members(), fleet.succeeded()).succeeds();
    return hasLeader ? after : after.withoutLeader();
  }
}
