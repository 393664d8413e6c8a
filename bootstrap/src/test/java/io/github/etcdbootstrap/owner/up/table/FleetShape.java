package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.List;

/** The features of a cluster of three besides etcd, written like `k3s+agents+volume+nas`. */
record FleetShape(boolean hasK3s, boolean hasAgents, boolean hasVolume, boolean hasNas) {
  static final FleetShape USUAL = named("k3s+agents+volume");

  /** A name that is repeated is drawn more often. */
  static final List<String> NAMES =
      List.of(
          "etcd",
          "etcd",
          "k3s",
          "k3s+nas",
          "k3s+volume",
          "k3s+volume+nas",
          "k3s+agents",
          "k3s+agents+nas",
          "k3s+agents+volume",
          "k3s+agents+volume",
          "k3s+agents+volume+nas");

  static FleetShape named(String name) {
    return new FleetShape(
        name.contains("k3s"),
        name.contains("agents"),
        name.contains("volume"),
        name.contains("nas"));
  }

  ModelFleet build() {
    return hasK3s ? ModelFleets.servers(hasAgents, hasVolume, hasNas) : ModelFleets.etcd(3);
  }

  List<Integer> pis() {
    return hasAgents ? FleetJobs.NODES : FleetJobs.MEMBERS;
  }

  boolean suits(String job) {
    if (job.startsWith("agent-")) {
      return hasAgents;
    }
    return hasK3s || !job.matches("k3s-.*|no-.*|registries");
  }
}
