package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Instant;
import java.util.List;

/** The snapshot that stays on this machine when hosts are removed. */
record LastSnapshot(SeedSnapshots here, Progress view, Instant now) {
  /**
   * Saves a snapshot of the cluster. If no majority answers, copies the newest backup of these
   * hosts.
   */
  void save(List<ReachedHost> hosts) {
    List<ReachedHost> healthy = hosts.stream().filter(host -> host.report().isHealthy()).toList();
    if (!healthy.isEmpty()) {
      HostTasks.firstSuccess(healthy, this::saveFrom);
    } else {
      here.fetchNewest(hosts, now, view);
    }
  }

  private String saveFrom(ReachedHost member) {
    view.step(member.destination(), "saving a last snapshot on this machine");
    String file = here.create("saved", member, now);
    view.idle(member.destination(), "snapshot saved");
    return file;
  }

  /** Names the newest snapshot on this machine. */
  String description() {
    return here.newest(now)
        .map(newest -> "A snapshot of etcd stays in " + here.folder().nameOf(newest.file()) + ".")
        .orElse("There is no snapshot of etcd on this machine.");
  }
}
