package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The snapshot that stays on this machine when hosts are removed. */
record LastSnapshot(SeedSnapshots here, Progress view, Instant now) {
  /**
   * Saves a snapshot of the cluster. If no majority answers, copies the newest backup of these
   * hosts.
   */
  void save(List<ReachedHost> hosts) {
    Optional<ReachedHost> healthy =
        hosts.stream().filter(host -> host.report().isHealthy()).findFirst();
    if (healthy.isPresent()) {
      view.step(healthy.get().destination(), "saving a last snapshot on this machine");
      here.create("saved", healthy.get(), now);
      view.idle(healthy.get().destination(), "snapshot saved");
    } else {
      here.fetchNewest(hosts, now, view);
    }
  }

  /** Names the newest snapshot on this machine. */
  String description() {
    return here.newest(now)
        .map(newest -> "A snapshot of etcd stays in " + here.folder().nameOf(newest.file()) + ".")
        .orElse("There is no snapshot of etcd on this machine.");
  }
}
