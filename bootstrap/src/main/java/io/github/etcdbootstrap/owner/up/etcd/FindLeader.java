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
  public Fleet run(Fleet now) {
    UpOutcome outcome = context.outcome(now.survey(), now.results());
    Fleet after = now.withExit(outcome.exit());
    if (!outcome.succeeded()) {
      after = after.withNext(Optional.empty());
    }
    boolean isAsked =
        after.isLastPass() && context.seed().hasBegun(now.hosts()) && !now.succeeded().isEmpty();
    boolean hasLeader = !isAsked || new LeaderCheck(outcome.members(), now.succeeded()).succeeds();
    return hasLeader ? after : after.withoutLeader();
  }
}
