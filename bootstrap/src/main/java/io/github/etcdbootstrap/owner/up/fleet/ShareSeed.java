package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Rollout;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Copies what later steps have changed in the seed, such as the list of agents, to the hosts. */
public record ShareSeed(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (context.seed().sync().recordRevision()) {
      Rollout.to(
              fleet.lookAgain(fleet.succeeded()).succeeded(), context, fleet.changes().newBirth())
          .copyFiles();
    }
    return fleet;
  }
}
