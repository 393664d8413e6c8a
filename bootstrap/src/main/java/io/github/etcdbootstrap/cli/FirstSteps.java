package io.github.etcdbootstrap.cli;

import java.util.Map;
import java.util.Optional;

/** The text for somebody who starts the program on a machine that cannot be a member. */
final class FirstSteps {
  /** The commands of the owner's machine that do the work of a Pi's commands. */
  private static final Map<String, String> COUNTERPARTS =
      Map.of(
          "apply",
          "up",
          "plan",
          "up --plan",
          "verify",
          "status",
          "leave",
          "host remove HOST",
          "k3s",
          "up --k3s",
          "defrag",
          "cluster defrag",
          "restore",
          "cluster restore");

  private FirstSteps() {}

  /** Returns a remedy with the right command if {@code typed} is a command for a Pi. */
  static Optional<String> insteadOf(String typed, String command) {
    return Optional.ofNullable(COUNTERPARTS.get(typed))
        .map(
            other ->
                "  do: `%s` is typed on a Pi; on this machine: %s %s"
                    .formatted(typed, command, other));
  }

  /**
   * @param command the command that starts this program here
   */
  static String text(String command) {
    return """
    From here you set up Pis and look after them:
      a card for each Pi:         COMMAND card x-k3s-m-1=192.168.7.11
      make or repair a cluster:   COMMAND up root@192.168.7.11
      see how it is:              COMMAND status
      try one on this machine:    COMMAND lab
      everything else:            COMMAND --help
    """
        .replace("COMMAND", command);
  }
}
