package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.message.CommandNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in the help, divided by the machine on which they are typed. */
final class CommandList {
  private static final List<String> OWNERS = List.of(CommandNames.OWNERS_COMMANDS.split("\\|"));

  private CommandList() {}

  static void divide(CommandLine program) {
    // A header is the short line in this list. The command's own help has its description.
    program
        .getSubcommands()
        .values()
        .forEach(
            command -> command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_HEADER));
    program.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    program
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            help ->
                "Commands on your own machine:\n"
                    + list(help, OWNERS::contains)
                    + "Commands on a Pi, where status, snapshot and certs check work too:\n"
                    + list(help, name -> !OWNERS.contains(name)));
  }

  private static String list(Help help, Predicate<String> included) {
    Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
    commands.keySet().removeIf(included.negate());
    return help.commandList(commands);
  }
}
