package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Forgets a restore that is complete. Until then, the next `up` continues it, and {@link
 * InstallK3s} knows that K3s belongs to it.
 */
public record ForgetRestore(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    RestoreFinisher.of(context).forget(fleet.results(), fleet.survey().missing());
    return fleet;
  }
}
