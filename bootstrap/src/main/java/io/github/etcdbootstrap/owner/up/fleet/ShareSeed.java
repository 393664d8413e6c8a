package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Rollout;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/** Copies what later steps have changed in the seed, such as the list of agents, to the hosts. */
public record ShareSeed(UpContext context, Clock clock) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (context.seed().sync().recordRevision()) {
      List<HostResult> healthy = fleet.results().stream().filter(HostResult::succeeded).toList();
      Rollout.to(Rollout.lookAgain(healthy), context, fleet.changes().newBirth(), clock)
          .copyFiles();
    }
    return fleet;
  }
}
