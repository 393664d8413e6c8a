package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.util.List;
import java.util.Optional;

/**
 * Copies the newest backup of the hosts to this machine, unless there is a newer one.
 *
 * @param isWanted false if the owner wants no copy, or restores another backup
 */
public record CopyNewestSnapshot(SeedSnapshots here, boolean isWanted, Clock clock, Progress view)
    implements FleetStep {
  /** A copy is routine, and no change of the cluster for which `--plan` would end with 3. */
  @Override
  public StepPlan plan(Fleet fleet) {
    return new StepPlan(
        isWanted ? here.planFetch(fleet.hosts(), clock.now()) : List.of(),
        ExitCode.OK,
        Optional.of(fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (isWanted) {
      here.fetchNewest(fleet.hosts(), clock.now(), view);
    }
    return fleet;
  }
}
