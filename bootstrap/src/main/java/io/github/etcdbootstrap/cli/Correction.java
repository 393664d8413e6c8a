package io.github.etcdbootstrap.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * One mistake in a command line, and the line to type instead.
 *
 * @param lead the words before that line, such as "to restart the Pis: "
 */
record Correction(String cause, Optional<String> lead, TypedLine line) {
  Correction(String cause, TypedLine line) {
    this(cause, Optional.empty(), line);
  }

  Correction(String cause, String lead, TypedLine line) {
    this(cause, Optional.of(lead), line);
  }

  /** Returns the correction for a mistake whose meaning is unknown. */
  static Correction toHelp(String cause, CommandSpec command) {
    return new Correction(
        cause,
        "see ",
        TypedLine.of(Stream.concat(path(command).stream(), Stream.of("--help")).toList()));
  }

  static boolean isReadOnly(CommandSpec command) {
    return List.of("status", "verify", "plan", "list", "check").contains(command.name());
  }

  /** Returns the words that name a command, such as `host` and `reboot`. */
  static List<String> path(CommandSpec command) {
    return Stream.of(command.qualifiedName().split(" ")).skip(1).toList();
  }

  /** Returns the name of a command for a message. */
  static String nameOf(CommandSpec command) {
    return "`"
        + (command.parent() == null ? command.name() : String.join(" ", path(command)))
        + "`";
  }
}
