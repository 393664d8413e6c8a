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
  SECOND_K3S_FAILS,
  /** K3s stops on another server while a server is drained. */
  K3S_DIES_IN_DRAIN,
  /** A script runs the command, without a terminal and without `--yes`. */
  NOT_CONFIRMED,
  /** The second member cannot download K3s. */
  DOWNLOAD_FAILS,
  /** The third member reboots between its download of K3s and its turn. */
  REBOOT_AFTER_DOWNLOAD;

  boolean fits(FleetJob job) {
    return switch (this) {
      case DOWNLOAD_FAILS, REBOOT_AFTER_DOWNLOAD -> job.toString().matches("k3s|k3s-upgrade");
      case K3S_DIES_IN_DRAIN -> job.line.matches("up --(reboot|update|replace).*");
      // Without a yes, an installation prepares the Pis and prints the installer's command.
      case NOT_CONFIRMED ->
          job.line.contains(" --yes") && !job.toString().matches("k3s|add-server");
      default -> job.row.senseless.keySet().stream().noneMatch(day -> day.name().equals(name()));
    };
  }
}
