package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.List;

/**
 * Copies the newest backup of the hosts to this machine, unless there is a newer one.
 *
 * @param isWanted false if the owner wants no copy, or restores another backup
 */
public record CopyNewestSnapshot(UpContext context, boolean isWanted) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    SeedSnapshots here = context.seed().snapshots();
    Instant now = context.clock().now();
    List<ReachedHost> hosts = isWanted ? fleet.hosts() : List.of();
    return Changes.NONE
        .thenRun(() -> here.fetchNewest(hosts, now, context.view()))
        .describedAs(here.planFetch(hosts, now))
        .reaching(Changes.Reach.ROUTINE);
  }
}
