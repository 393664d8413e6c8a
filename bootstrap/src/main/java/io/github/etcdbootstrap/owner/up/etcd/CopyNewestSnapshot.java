package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Copies the newest backup of the hosts to this machine, unless there is a newer one. That takes
 * minutes on a poor link, so a repair of a cluster that has a quorum comes first. One instance
 * serves all passes of a run.
 */
public final class CopyNewestSnapshot {
  private final UpContext context;
  private final boolean isWanted;

  /** The members as they were when the copy was postponed; empty if none is due. */
  private List<ReachedHost> postponed = List.of();

  /**
   * @param isWanted false if the owner wants no copy, or restores another backup
   */
  public CopyNewestSnapshot(UpContext context, boolean isWanted) {
    this.context = context;
    this.isWanted = isWanted;
  }

  /**
   * Returns the step before etcd is touched, which copies or postpones.
   *
   * @param isOnlyRepair false if the run restores, has a job, or upgrades K3s
   */
  public FleetStep beforeChanges(Predicate<Fleet> isOnlyRepair) {
    return fleet -> {
      boolean hasQuorum = !fleet.healthy().isEmpty();
      boolean upgradesEtcd = !new ApplyOnHosts(context).withOtherVersion(fleet).isEmpty();
      if (hasQuorum && !upgradesEtcd && isOnlyRepair.test(fleet)) {
        postponed = fleet.hosts();
        return Changes.NONE;
      }
      return copy(fleet.hosts());
    };
  }

  /** The step after the repair, which makes a postponed copy. */
  public Changes afterChanges(Fleet fleet) {
    return postponed.isEmpty() ? Changes.NONE : copy(fleet.hosts());
  }

  /** Makes a postponed copy in a run that an error has ended. */
  public void afterError() {
    fetch(postponed, context.clock().now());
  }

  private Changes copy(List<ReachedHost> hosts) {
    postponed = List.of();
    Instant now = context.clock().now();
    SeedSnapshots here = context.seed().snapshots();
    return Changes.NONE
        .thenRun(() -> fetch(hosts, now))
        .describedAs(isWanted ? here.planFetch(hosts, now) : List.of())
        .reaching(Changes.Reach.ROUTINE);
  }

  private void fetch(List<ReachedHost> hosts, Instant now) {
    if (isWanted) {
      context.seed().snapshots().fetchNewest(hosts, now, context.view());
    }
  }
}
