package io.github.etcdbootstrap.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the commands of a remedy from its printed text, as an owner does. The remedy only shows
 * where each begins and ends.
 */
final class TypedCommands {
  private static final Pattern OVER_SSH =
      Pattern.compile("(ssh (?:-t )?\\S+(?: doas| sudo)?) (.*)");
  private static final Pattern PROGRAM =
      Pattern.compile("`?(?:/usr/local/bin/)?etcd-bootstrap(?: (.*?))?(?:`, which works)?");
  private static final Pattern FOR_LAPTOP =
      Pattern.compile("(card|up|host|cluster|volume|seed|certs)\\b.*");

  private TypedCommands() {}

  static Remedy in(String printed, Remedy shape, Reader reader) {
    String pattern =
        shape.parts().stream()
            .map(
                part ->
                    part instanceof Command
                        ? "(.*)"
                        : Pattern.quote(Spelled.text(new Remedy(List.of(part)))))
            .collect(Collectors.joining());
    Matcher found = Pattern.compile(pattern).matcher(printed);
    assertThat(found.matches()).as("the words of: %s", printed).isTrue();
    List<RemedyPart> parts = new ArrayList<>();
    int group = 0;
    for (RemedyPart part : shape.parts()) {
      parts.add(
          part instanceof Command command
              ? parse(found.group(++group), command.place().member(), reader)
              : part);
    }
    return new Remedy(parts);
  }

  /**
   * @param member the Pi that the words around the command name
   */
  private static Command parse(String text, Optional<String> member, Reader reader) {
    Matcher ssh = OVER_SSH.matcher(text);
    Place place = ssh.matches() ? Place.over(ssh.group(1)) : new Place(member, Optional.empty());
    String line = ssh.matches() ? onOtherSide(ssh.group(2)) : text;
    Matcher program = PROGRAM.matcher(line);
    if (!program.matches()) {
      return new Command(Command.Kind.SHELL, line, place);
    }
    String arguments = Objects.requireNonNullElse(program.group(1), "");
    boolean isOnLaptop =
        FOR_LAPTOP.matcher(arguments).matches() || !reader.isOnPi() && place.equals(Place.HERE);
    return new Command(isOnLaptop ? Command.Kind.OWNERS : Command.Kind.PROGRAM, arguments, place);
  }

  /** Returns the line that the shell behind ssh runs. */
  private static String onOtherSide(String arguments) {
    String line = String.join(" ", Shell.split(arguments));
    return line.startsWith("sh -c ") ? Shell.split(line).get(2) : line;
  }
}
