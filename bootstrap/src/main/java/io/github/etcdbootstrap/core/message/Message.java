package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyJson;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A text that this program prints, and what kind of text it is. `up` runs the program on a host and
 * gets each message as a line of JSON. It shows the text, and decides by the kind.
 */
public record Message(Kind kind, Remedy text) {
  /** The environment variable with which `up` asks for JSON. Older programs ignore it. */
  public static final String AS_JSON = "ETCD_BOOTSTRAP_MESSAGES=json";

  /** The kinds of messages. */
  public enum Kind {
    /** Something that was done or found. */
    RESULT,
    /** A step that the program is taking, or something that it waits for. */
    PROGRESS,
    WARNING,
    /** Why the command failed, and what to do. A problem can have several messages. */
    PROBLEM,
    /** Advice that is the same on all hosts: `up` prints it once, or knows better. */
    ADVICE,
    /** A command to run next on this host. */
    COMMAND,
    /** The data of a `Renumbering`, which is not shown as it is. */
    ADDRESSES,
    /** The data of an `UnlistedMember`, which is not shown as it is either. */
    UNLISTED,
    /** The run fails for lack of etcd's tarball. This has no text. */
    NO_RELEASE,
    /** Anything that is not a message: the output of the shell, or of an older program. */
    OTHER
  }

  public Message(Kind kind, String text) {
    this(kind, Remedy.of(text));
  }

  /** Returns whether this run was started by `up`. */
  public static boolean areJson(Map<String, String> environment) {
    String[] variable = AS_JSON.split("=");
    return variable[1].equals(environment.get(variable[0]));
  }

  /**
   * Returns the message as one line of JSON. Older programs read it only if each value is a text,
   * and know `text`, `command` and `member`, but not `parts`.
   */
  public String json(RemedyPrinter printer) {
    Remedy steps = text.forReader(printer.reader());
    Optional<Command> placed =
        steps.commands().stream()
            .filter(command -> command.isForOwnShell() || command.place().member().isPresent())
            .findFirst();
    return Json.line(
        "kind", kind.name().toLowerCase(Locale.ROOT),
        "text", printer.byName().text(steps),
        "command", placed.map(printer.byName()::line).orElse(""),
        "member", placed.flatMap(command -> command.place().member()).orElse(""),
        "parts", RemedyJson.write(steps));
  }

  /** Reads a line of a program's output. That of an older program may become several messages. */
  public static List<Message> read(String line) {
    try {
      Map<String, String> fields = Json.readFlat("a message", line);
      Kind kind = Kind.valueOf(fields.getOrDefault("kind", "").toUpperCase(Locale.ROOT));
      if (fields.containsKey("parts")) {
        return List.of(new Message(kind, RemedyJson.read(fields.get("parts"))));
      }
      return OlderMessages.of(kind, fields);
    } catch (BadInput | IllegalArgumentException e) {
      return OlderMessages.of(Kind.OTHER, Map.of("text", line + "\n"));
    }
  }
}
