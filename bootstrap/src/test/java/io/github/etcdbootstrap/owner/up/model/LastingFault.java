package io.github.etcdbootstrap.owner.up.model;

/** The faults of a Pi that runs but is sick. A new card ends each of them. */
public enum LastingFault {
  /** K3s exits at each start, also after a reboot. */
  K3S_EXITS,
  /** K3s keeps its port open, but answers nothing until it is restarted. */
  K3S_HANGS,
  /** K3s works now, and keeps exiting once it has been restarted. */
  K3S_FAILS_AT_START,
  /** Running programs go on, but no file can be written, and K3s cannot start. */
  DISK_FULL,
  /** The kernel has made the card read-only until the next boot, which etcd does not survive. */
  DISK_READ_ONLY
}
