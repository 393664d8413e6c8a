package io.github.etcdbootstrap.cli;

/** The text for somebody who starts the program on a machine that cannot be a member. */
final class FirstSteps {
  private FirstSteps() {}

  /**
   * @param command the command that starts this program here
   */
  static String text(String command) {
    return """
    From here you set up Pis and look after them:
      a card for each Pi:         COMMAND card x-k3s-m-1=192.168.7.11
      make or repair a cluster:   COMMAND up root@192.168.7.11
      check its health:           COMMAND status
      try one on this machine:    COMMAND lab
      everything else:            COMMAND --help
    """
        .replace("COMMAND", command);
  }
}
