package io.github.etcdbootstrap.owner.up.step;

import java.util.Set;

/** The part of a host or of the cluster that a stage changes. It limits what a failure stops. */
public enum Subject {
  /** etcd with its members, seed and certificates. */
  ETCD,
  /** The owner's settings on a new card. */
  SETTINGS,
  /** The ssh keys that a host accepts. */
  LOGINS,
  /** The options for K3s that the owner has typed. */
  TYPED_OPTIONS,
  /** The things that K3s needs of Alpine. */
  K3S_NEEDS,
  K3S_SERVERS,
  K3S_AGENTS,
  /** The checks that all agents have to pass before any of them gets K3s' token. */
  ADMISSION,
  /** The state in which a host was found. No change has failed there. */
  HEALTH,
  VOLUMES,
  /** Updates and reboots. */
  SYSTEM,
  /** Messages and records, on which no later step depends. */
  OTHER;

  private static final Set<Subject> OF_K3S = Set.of(K3S_NEEDS, K3S_SERVERS, K3S_AGENTS, HEALTH);

  /** Returns whether a host's failure in the other subject stops changes of this one there. */
  boolean isStoppedBy(Subject other) {
    return this == other || OF_K3S.contains(this) && OF_K3S.contains(other);
  }
}
