package io.github.etcdbootstrap.owner.command;

/** Makes the checks of a command line that follow its parsing. */
public final class CheckedCommand {
  private CheckedCommand() {}

  public static void check(FleetCommand command) {
    if (command instanceof UpCommand) {
      command.check();
    } else {
      // The other checks of a job need its seed.
      command.jobs();
    }
  }
}
