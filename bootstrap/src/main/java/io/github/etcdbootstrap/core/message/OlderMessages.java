package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.text.Remedy.HostCommand;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the commands in the messages of older programs, which send only a text. Their wording no
 * longer changes, so its words can tell where a command is typed.
 */
final class OlderMessages {
  /** Matches a remedy with a shell command, unless its words send the reader to other hosts. */
  private static final Pattern FOR_ITS_HOST =
      Pattern.compile(
          "  do: (?!.*\\bon (?:(?:a|any|all|each|every|one|that|the) |\\S+: ))"
              + "(.*(?<![\\w/-])(?:(?:rc-service|rc-update|etcdctl|apk) \\w"
              + "|(?:mv|rm|mkdir|cp|touch|sed|date|mount) [-/]).*)");

  private static final Pattern FOR_A_MEMBER =
      Pattern.compile("[Oo]n (\\S+):\\s+(etcd-bootstrap .*)");

  private OlderMessages() {}

  /** Splits a text into messages with at most one remedy each. */
  static List<Message> of(Message.Kind kind, String text) {
    return Stream.of(text.split("(?m)^(?=  do: )"))
        .map(part -> new Message(kind, part, command(part)))
        .toList();
  }

  private static Optional<HostCommand> command(String text) {
    Matcher shell = FOR_ITS_HOST.matcher(text);
    if (shell.lookingAt()) {
      return Optional.of(new HostCommand(shell.group(1), Optional.empty()));
    }
    return FOR_A_MEMBER
        .matcher(text)
        .results()
        .findFirst()
        .map(found -> new HostCommand(found.group(2), Optional.of(found.group(1))));
  }
}
