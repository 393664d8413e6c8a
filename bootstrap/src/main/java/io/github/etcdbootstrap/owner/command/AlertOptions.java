package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.AlertAddress;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.Console;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the address of alerts, which is typed or read from a file. */
final class AlertOptions {
  @Option(names = "--alert", description = "Ask where to send a message if something fails.")
  private boolean ask;

  @Option(
      names = "--alert-file",
      paramLabel = "FILE",
      description = "Read that address from a file; - is standard input.")
  private String file;

  /** Returns true if {@link #address} asks for it. */
  boolean isAsked() {
    return ask;
  }

  /** Returns the new address, or nothing to keep the current one. */
  Optional<Content> address() {
    if (file != null) {
      String path = file.equals("-") ? "/dev/stdin" : file;
      Content given = OwnersFile.at("--alert-file", path).asSaved();
      return Optional.of(AlertAddress.readNew("--alert-file " + file, given));
    }
    return ask ? Optional.of(asked()) : Optional.empty();
  }

  /**
   * Asks without showing the answer: anybody who knows the address could send messages or read
   * them.
   */
  private static Content asked() {
    Console console = System.console();
    if (console == null) {
      throw new BadInput(
          "--alert asks where to send messages, but there is no terminal to ask on",
          "pass it with --alert-file FILE, or --alert-file - from a pipe");
    }
    char[] typed =
        console.readPassword(
            "%s",
            """
            Where should messages go? Type a web address such as
            https://ntfy.sh/a-secret-word, a mail address, or a command (not shown):\s\
            """);
    return AlertAddress.readNew(
        "your answer", Content.of(typed == null ? "" : String.valueOf(typed)));
  }
}
