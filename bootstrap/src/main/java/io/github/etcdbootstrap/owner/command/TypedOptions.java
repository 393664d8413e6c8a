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
import picocli.CommandLine.ParseResult;

/**
 * The current command line, for messages that repeat it without secrets.
 *
 * @param names the words that name the command, such as `cluster` and `restore`
 * @param words all arguments, with those names
 * @param matched the options among them
 */
record TypedOptions(List<String> names, List<String> words, List<OptionSpec> matched) {
  static TypedOptions of(CommandSpec command) {
    ParseResult parsed = command.commandLine().getParseResult();
    List<String> names = Stream.of(command.qualifiedName().split(" ")).skip(1).toList();
    return new TypedOptions(names, parsed.originalArgs(), parsed.matchedOptions());
  }

  /** Returns the line of a command without arguments. */
  static TypedOptions bare(String name) {
    return new TypedOptions(List.of(name), List.of(name), List.of());
  }

  /** Returns all arguments without the name of the command and these values. */
  List<String> without(Collection<String> values) {
    List<String> rest = new ArrayList<>(words);
    names.forEach(rest::remove);
    rest.removeAll(values);
    return rest.stream().map(SecretOptions::hide).toList();
  }

  /** Returns the same after the name of the command. */
  List<String> commandWithout(Collection<String> values) {
    return Stream.concat(names.stream(), without(values).stream()).toList();
  }

  /**
   * Returns options, each with its value.
   *
   * @param which selects the options by name
   */
  List<String> options(Predicate<String> which) {
    return matched.stream()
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
