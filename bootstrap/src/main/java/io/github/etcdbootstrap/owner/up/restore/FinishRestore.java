package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Starts K3s again where a restore has stopped it, saves a snapshot of the restored cluster, and
 * says what is left to do.
 *
 * @param snapshot false if the owner wants no snapshot on this machine
 */
public record FinishRestore(UpContext context, boolean snapshot, Clock clock)
    implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    RestoreFinisher.of(context)
        .tell(fleet.results(), fleet.survey().missing(), snapshot, clock.now());
    return fleet;
  }
}
