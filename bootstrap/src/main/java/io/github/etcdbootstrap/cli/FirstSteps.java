package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The text for somebody who starts the program on a machine that cannot be a member. */
final class FirstSteps {
  /** The commands of the owner's machine that do the work of a Pi's commands. */
  private static final Map<String, String> COUNTERPARTS =
      Map.ofEntries(
          Map.entry("apply", "up"),
          Map.entry("plan", "up --plan"),
          Map.entry("verify", "status"),
          Map.entry("leave", "host remove HOST"),
          Map.entry("k3s", "up --k3s"),
          Map.entry("defrag", "cluster defrag"),
          Map.entry("restore", "cluster restore"));

  private FirstSteps() {}

  /** Replaces the failure of a Pi's command that finds no member's seed on the owner's machine. */
  static Exception explained(Exception failure, CommandSpec command) {
    String typed = String.join(" ", Correction.path(command));
    if (!(failure instanceof SeedNotHere) || !COUNTERPARTS.containsKey(typed)) {
      return failure;
    }
    List<String> words = new ArrayList<>(List.of(COUNTERPARTS.get(typed).split(" ")));
    for (ArgSpec argument : command.positionalParameters()) {
      if (words.addAll(argument.originalStringValues())) {
        words.remove("HOST");
      }
    }
    if (command.options().stream().anyMatch(option -> !option.originalStringValues().isEmpty())) {
      // The other command may lack these options, and do something else without them.
      words =
          List.of(
              (COUNTERPARTS.get(typed).replaceFirst(" (--.*|HOST)", "") + " --help").split(" "));
    }
    return new BadInput(
        "`%s` works only on a Pi with Alpine Linux".formatted(typed),
        "on your own machine: " + TypedLine.of(words).text());
  }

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
