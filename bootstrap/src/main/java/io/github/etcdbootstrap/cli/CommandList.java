package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.message.CommandNames;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The program's own help. It fits a screen of 24 rows, since it describes only the commands for the
 * machine on which it is read.
 */
final class CommandList {
  private static final List<String> OWNERS = List.of(CommandNames.OWNERS_COMMANDS.split("\\|"));
  private static final String ON_OWN_MACHINE = "Commands on your own machine:\n";
  private static final String ON_PI =
      "Commands on a Pi, where status, snapshot and certs check work too:\n";

  private static final String END =
      """
      Options: --seed FOLDER, --color WHEN, --verbose, --version
      More about a command: COMMAND --help
      Exit codes: 0 as it should be, 1 failed or not as it should be, 2 wrong input,
        3 changes pending (plan, up --plan), 4 refused for safety
      """;

  private CommandList() {}

  static void ofProgram(CommandLine program, boolean isOnPi) {
    // A header is the short line in this list. The command's own help has its description.
    for (CommandLine command : program.getSubcommands().values()) {
      command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_HEADER);
    }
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
    String commands =
        isOnPi
            ? ON_PI
                + rows(isOwners.get(false))
                + "Without a command it runs `apply`.\n"
                + ON_OWN_MACHINE
                + names(isOwners.get(true))
            : ON_OWN_MACHINE + rows(isOwners.get(true)) + ON_PI + names(isOwners.get(false));
    return "Usage: %s COMMAND [OPTIONS]\n%s\n%s%s"
        .formatted(program.name(), program.usageMessage().description()[0], commands, END);
  }

  private static String rows(List<CommandLine> commands) {
    return commands.stream()
        .map(command -> "  %-8s  %s\n".formatted(command.getCommandName(), summary(command)))
        .collect(Collectors.joining());
  }

  private static String names(List<CommandLine> commands) {
    return commands.stream()
        .map(CommandLine::getCommandName)
        .collect(Collectors.joining(" ", "  ", "\n"));
  }

  /** Returns the one line that describes a command in a list. */
  static String summary(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    return (usage.header().length > 0 ? usage.header() : usage.description())[0];
  }
}
