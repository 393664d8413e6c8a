package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Names the right command when one is typed on the wrong machine: a Pi, or the owner's. */
final class Counterparts {
  /** The commands of the owner's machine that do the work of a Pi's commands. */
  private static final Map<String, String> ON_OWN_MACHINE =
      Map.ofEntries(
          Map.entry("apply", "up"),
          Map.entry("plan", "up --plan"),
          Map.entry("verify", "status"),
          Map.entry("leave", "host remove HOST"),
          Map.entry("k3s", "up --k3s"),
          Map.entry("defrag", "cluster defrag"),
          Map.entry("restore", "cluster restore"));

  /** The commands of a Pi that do the work of the owner's commands. */
  private static final Map<String, String> ON_PI =
      Map.ofEntries(
          Map.entry("up", "apply"),
          Map.entry("up --plan", "plan"),
          Map.entry("up --k3s", "k3s"),
          Map.entry("cluster defrag", "defrag"),
          Map.entry("cluster restore", "restore"),
          Map.entry("host remove", "leave"));

  private Counterparts() {}

  /** Replaces the failure of a command that finds no seed because it is for the other machine. */
  static Exception explained(Exception failure, CommandLine command, boolean isOnPi) {
    CommandSpec spec = command.getCommandSpec();
    String typed = String.join(" ", Correction.path(spec));
    if (!(failure instanceof SeedNotHere)) {
      return failure;
    } else if (ON_OWN_MACHINE.containsKey(typed)) {
      return onlyForPi(typed, spec);
    }
    TypedLine line = TypedLine.of(command.getParseResult().originalArgs());
    boolean namesSeed = line.common().stream().anyMatch(it -> it.startsWith(CommonOptions.SEED));
    return isOnPi && !namesSeed ? onlyForOwner(typed, line) : failure;
  }

  /**
   * Returns the line that does the same on a Pi. Further arguments may mean something else there,
   * so they lead to the command's help.
   */
  static Optional<TypedLine> onPi(TypedLine line) {
    List<String> words = line.words().stream().filter(word -> !word.equals("--yes")).toList();
    String command = String.join(" ", words.subList(0, Math.min(2, words.size())));
    return Optional.ofNullable(ON_PI.get(command))
        .map(own -> line.with(words.size() > 2 ? List.of(own, "--help") : List.of(own)));
  }

  private static BadInput onlyForOwner(String typed, TypedLine line) {
    return new BadInput(
        "`%s` runs on your own machine, in the folder that contains `seed`".formatted(typed),
        onPi(line)
            .map(own -> own.text().after("on this Pi, run: "))
            .orElse(
                Remedy.of(
                    "type it there; to see the commands for a Pi: %s", Remedy.program("--help"))));
  }

  private static BadInput onlyForPi(String typed, CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(ON_OWN_MACHINE.get(typed).split(" ")));
    for (ArgSpec argument : command.positionalParameters()) {
      if (words.addAll(argument.originalStringValues())) {
        words.remove("HOST");
      }
    }
    if (command.options().stream().anyMatch(option -> !option.originalStringValues().isEmpty())) {
      // The other command may lack these options, and do something else without them.
      words =
          List.of(
              (ON_OWN_MACHINE.get(typed).replaceFirst(" (--.*|HOST)", "") + " --help").split(" "));
    }
    return new BadInput(
        "`%s` works only on a Pi with Alpine Linux".formatted(typed),
        TypedLine.of(words).text().after("on your own machine: "));
  }

  /** Returns a remedy with the right command if {@code typed} is a command for a Pi. */
  static Optional<String> insteadOf(String typed, String command) {
    return Optional.ofNullable(ON_OWN_MACHINE.get(typed))
        .map(
            other ->
                "  do: `%s` is typed on a Pi; on this machine: %s %s"
                    .formatted(typed, command, other));
  }
}
