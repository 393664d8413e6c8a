package io.github.etcdbootstrap.core.status;

import java.util.List;

/**
 * Spells the commands that are typed on the owner's machine.
 *
 * @param seed the option that names the seed, with a space in front, if it is needed
 * @param isOnPi true if the reader is on a Pi
 */
public record OwnersCommands(String seed, boolean isOnPi) {
  /** Returns a command, such as `host update`, as the reader has to type it. */
  public String of(String command) {
    return isOnPi
        ? "on your own machine: etcd-bootstrap " + command
        : "etcd-bootstrap " + command + seed;
  }

  /** Returns the command that writes the settings of a K3s server. */
  public String setUpK3s() {
    return isOnPi ? "etcd-bootstrap k3s" : of("up --k3s");
  }

  /** Returns the command that repairs these members. */
  public String repair(List<String> names) {
    return isOnPi ? "run etcd-bootstrap on " + String.join(", ", names) : of("up");
  }
}
