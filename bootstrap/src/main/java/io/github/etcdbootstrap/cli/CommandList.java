package io.github.etcdbootstrap.cli;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The program's own help. It begins with the commands for the machine on which it is read. */
final class CommandList {
  private static final List<String> OWNERS = Main.OWNERS_COMMANDS;
  private static final String ON_OWN_MACHINE = "Commands on your own machine:\n";
  private static final String ON_PI =
      "Commands on a Pi (default: apply; status, snapshot and certs check work too):\n";

  private static final String END =
      """
      Options: --seed FOLDER, --color auto|always|never, --verbose, --version
      Exit codes: 0 success, 1 failure, 2 wrong input, 3 changes pending, 4 refused
      """;

  private CommandList() {}

  static void ofProgram(CommandLine program, boolean isOnPi) {
    // The keys of the sections would be passed on to all commands, so the others are removed.
    program.getHelpSectionMap().clear();
    program
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, help -> text(help.commandSpec(), isOnPi));
  }

  static String text(CommandSpec program, boolean isOnPi) {
    Map<Boolean, List<CommandLine>> isOwners =
        program.subcommands().values().stream()
            .collect(Collectors.partitioningBy(it -> OWNERS.contains(it.getCommandName())));
    String ofOwner = ON_OWN_MACHINE + rows(isOwners.get(true));
    String ofPi = ON_PI + rows(isOwners.get(false));
    String commands = isOnPi ? ofPi + ofOwner : ofOwner + ofPi;
    return "Usage: %s COMMAND [OPTIONS], or COMMAND --help\n%s\n%s%s"
        .formatted(program.name(), program.usageMessage().description()[0], commands, END);
  }

  private static String rows(List<CommandLine> commands) {
    return commands.stream()
        .map(command -> "  %-8s  %s\n".formatted(command.getCommandName(), summary(command)))
        .collect(Collectors.joining());
  }

  /** Returns the one line that describes a command in a list. */
  static String summary(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    return (usage.header().length > 0 ? usage.header() : usage.description())[0];
  }
}
