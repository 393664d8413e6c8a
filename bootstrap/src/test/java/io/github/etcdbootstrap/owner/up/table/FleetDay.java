package io.github.etcdbootstrap.owner.up.table;

/**
 * The columns of the table: each {@link BadDay} of the test hosts, and those on which K3s fails.
 */
enum FleetDay {
  TYPED_AGAIN,
  MEMBER_OFF,
  AGENT_OFF,
  HOST_TYPED,
  MEMBER_DIES,
  LAPTOP_DIES,
  /**
   * After any restart K3s crashes again and again on the first server, until the owner removes the
   * cause.
   */
  FIRST_K3S_FAILS,
  /** After any restart K3s runs on the second server, but does not become ready. */
  SECOND_K3S_FAILS;

  boolean fits(FleetJob job) {
    return job.row.senseless.keySet().stream().noneMatch(day -> day.name().equals(name()));
  }
}
