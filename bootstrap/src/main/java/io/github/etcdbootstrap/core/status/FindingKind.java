package io.github.etcdbootstrap.core.status;

/**
 * The subject of a finding. The alerts compare findings by kind and Pi, since their texts change
 * with time and differ between members. The names are stored in etcd.
 */
public enum FindingKind {
  /** A member that is down or cut off, a lost quorum, or an alarm. */
  ETCD_DOWN(Alert.BY_SCRIPT),
  /** Disks, memory, power, heat and services, whose rules are in `sh/lib`. */
  MACHINE(Alert.BY_SCRIPT),
  WORN_CARD(Alert.BY_SCRIPT),

  /** Two clusters, or an etcd that refuses its clients. */
  ACCESS(Alert.ALWAYS),
  LINK(Alert.ALWAYS),
  QUOTA(Alert.ALWAYS),
  /** A Pi, etcd's keys or the seed could not be read. */
  UNREAD(Alert.ALWAYS),
  K3S(Alert.ALWAYS),
  PRESSURE(Alert.ALWAYS),
  EXPIRING(Alert.ALWAYS),
  EXPIRED(Alert.ALWAYS),
  SNAPSHOTS(Alert.ALWAYS),
  DAMAGED_SNAPSHOT(Alert.ALWAYS),
  VOLUMES(Alert.ALWAYS),
  VERIFY(Alert.ALWAYS),

  /** A job that was begun and not finished. */
  JOB(Alert.BETWEEN_JOBS),
  MEMBER(Alert.BETWEEN_JOBS),
  ETCD_VERSION(Alert.BETWEEN_JOBS),
  K3S_VERSION(Alert.BETWEEN_JOBS),
  K3S_SETTINGS(Alert.BETWEEN_JOBS),
  FILES(Alert.BETWEEN_JOBS),
  ADDRESS(Alert.BETWEEN_JOBS),
  CORDON(Alert.BETWEEN_JOBS),
  DEPLOYMENT(Alert.BETWEEN_JOBS),
  UPDATES(Alert.BETWEEN_JOBS),

  /**
   * Only the owner's machine can find it: its way to the Pis, or a clock that differs from its own.
   */
  FROM_OUTSIDE(Alert.NEVER),
  /** An alert could not be sent. That alert is retried instead. */
  UNSENT(Alert.NEVER),
  ADVICE(Alert.NEVER);

  /** The way in which a problem of this kind reaches the owner. */
  public enum Alert {
    ALWAYS,
    /** It waits for the end of a running `up` or job, which may be its cause or its cure. */
    BETWEEN_JOBS,
    /** The script `etcd-alert` finds it too, so that it needs no Java. */
    BY_SCRIPT,
    NEVER
  }

  private final Alert alert;

  FindingKind(Alert alert) {
    this.alert = alert;
  }

  public Alert alert() {
    return alert;
  }
}
