package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options of the current command line, for messages that repeat them without secrets. */
final class TypedOptions {
  private TypedOptions() {}

  /** Returns the words that name a command, such as `cluster` and `restore`. */
  private static List<String> names(CommandSpec command) {
    return Stream.of(command.qualifiedName().split(" ")).skip(1).toList();
  }

  /** Returns all arguments without the name of the command and these values. */
  static List<String> without(Collection<String> values, CommandSpec command) {
    List<String> words = new ArrayList<>(command.commandLine().getParseResult().originalArgs());
    names(command).forEach(words::remove);
    words.removeAll(values);
    return words.stream().map(SecretOptions::hide).toList();
  }

  /** Returns the same after the name of the command. */
  static List<String> commandWithout(Collection<String> values, CommandSpec command) {
    return Stream.concat(names(command).stream(), without(values, command).stream()).toList();
  }

  /**
   * Returns options, each with its value.
   *
   * @param which selects the options by name
   */
  static List<String> options(CommandSpec command, Predicate<String> which) {
    return command.commandLine().getParseResult().matchedOptions().stream()
        .filter(option -> which.test(option.longestName()))
        .distinct()
        .flatMap(option -> option.originalStringValues().stream().map(value -> text(option, value)))
        .toList();
  }

  private static String text(OptionSpec option, String value) {
    return option.arity().max() == 0 || value.isEmpty() && option.arity().min() == 0
        ? option.longestName()
        : option.longestName() + " " + Shell.quote(SecretOptions.hide(value));
  }
}
