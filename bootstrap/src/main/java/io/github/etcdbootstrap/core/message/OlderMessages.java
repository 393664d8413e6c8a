package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private static final Pattern FOR_A_MEMBER = Pattern.compile("[Oo]n (\\S+):\\s+etcd-bootstrap ");

  /** Matches the program's name with a command for the owner, with one for a Pi, or after `run`. */
  private static final Pattern PROGRAM =
      Pattern.compile(
          "(?<![\\w./-]|on each: )etcd-bootstrap (?:(card|up|host|cluster|volume|seed|certs)"
              + "|(status|report|snapshot|apply|plan|verify|leave|k3s|defrag|restore|--help))(?!\\w)"
              + "|(?<=\\b[Rr]un )etcd-bootstrap\\b(?![./-])");

  private OlderMessages() {}

  /**
   * Splits a text into messages with at most one remedy each, unless the fields name its command.
   */
  static List<Message> of(Message.Kind kind, Map<String, String> fields) {
    String text = fields.getOrDefault("text", "");
    if (fields.containsKey("command")) {
      Remedy steps = steps(text, fields.get("command"), fields.getOrDefault("member", ""));
      return List.of(new Message(kind, steps));
    }
    return Stream.of(text.split("(?m)^(?=  do: )"))
        .map(part -> new Message(kind, steps(part)))
        .toList();
  }

  private static Remedy steps(String text) {
    Matcher shell = FOR_ITS_HOST.matcher(text);
    if (shell.lookingAt()) {
      return steps(text, shell.group(1), "");
    }
    Matcher member = FOR_A_MEMBER.matcher(text);
    return steps(text, "", member.find() ? member.group(1) : "");
  }

  private static Remedy steps(String text, String command, String member) {
    int start = text.indexOf(command);
    if (!member.isEmpty()) {
      return withPrograms(text, Place.of(member));
    } else if (command.isEmpty() || start < 0) {
      return withPrograms(text, Place.HERE);
    }
    return Remedy.here(text.substring(0, start), command)
        .then(withPrograms(text.substring(start + command.length()), Place.HERE));
  }

  private static Remedy withPrograms(String text, Place place) {
    Remedy steps = Remedy.NONE;
    int end = 0;
    for (Matcher name = PROGRAM.matcher(text); name.find(); end = name.end()) {
      Remedy onPi = Remedy.program(Objects.toString(name.group(2), "")).at(place);
      Remedy command =
          name.group(1) == null ? onPi : Remedy.of(Program.command() + " " + name.group(1));
      steps = steps.then(text.substring(end, name.start())).then(command);
    }
    return steps.then(text.substring(end));
  }
}
