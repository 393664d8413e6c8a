package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.owner.command.FleetCommand;
import java.util.List;
import picocli.CommandLine;

/** Parses a command line as the program does, without running it. */
public final class ParsedCommand {
  private ParsedCommand() {}

  /** Returns `up`, or the command of a job. */
  public static FleetCommand of(List<String> words) {
    List<CommandLine> commands =
        Main.commandLine(null, words.subList(0, 1))
            .parseArgs(words.toArray(String[]::new))
            .asCommandLineList();
    return commands.get(commands.size() - 1).getCommand();
  }
}
