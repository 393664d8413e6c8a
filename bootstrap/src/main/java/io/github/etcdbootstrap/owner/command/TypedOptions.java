package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.text.ShellWord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options of the current command line, for messages that repeat them without secrets. */
final class TypedOptions {
  private TypedOptions() {}

  /** Returns all arguments without the name of the command and these values. */
  static List<String> without(Collection<String> values, CommandSpec command) {
    List<String> words = new ArrayList<>(command.commandLine().getParseResult().originalArgs());
    words.remove(command.name());
    words.removeAll(values);
    return words.stream().map(SecretOptions::hide).toList();
  }

  /**
   * Returns options with their values, each after a space.
   *
   * @param which selects the options by name
   */
  static String options(CommandSpec command, Predicate<String> which) {
    return command.commandLine().getParseResult().matchedOptions().stream()
        .filter(option -> which.test(option.longestName()))
        .flatMap(TypedOptions::words)
        .map(word -> " " + ShellWord.of(SecretOptions.hide(word)))
        .collect(Collectors.joining());
  }

  static Stream<String> words(OptionSpec option) {
    return option.arity().max() == 0
        ? Stream.of(option.longestName())
        : option.originalStringValues().stream()
            .flatMap(value -> Stream.of(option.longestName(), value))
            // An option whose value may be left out.
            .filter(word -> !word.isEmpty());
  }
}
