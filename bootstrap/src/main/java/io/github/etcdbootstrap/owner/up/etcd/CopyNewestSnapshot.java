package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import java.util.List;
import java.util.Optional;

/**
 * Copies the newest backup of the hosts to this machine, unless there is a newer one.
 *
 * @param isWanted false if the owner wants no copy, or restores another backup
 */
public record CopyNewestSnapshot(SeedSnapshots here, boolean isWanted, Clock clock, Progress view)
    implements Step {
  /** A copy is routine, and no change of the cluster for which `--plan` would end with 3. */
  @Override
  public Plan plan(Fleet now) {
    return new Plan(
        isWanted ? here.planFetch(now.hosts(), clock.now()) : List.of(),
        ExitCode.OK,
        Optional.of(now));
  }

  @Override
  public Fleet run(Fleet now) {
    if (isWanted) {
      here.fetchNewest(now.hosts(), clock.now(), view);
    }
    return now;
  }
}
