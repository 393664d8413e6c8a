package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a command has printed.
 *
 * @param place the Pi on which the command was typed; empty for the owner's machine
 */
public record Screen(
    Optional<String> place, String command, int exit, String text, PrintedRemedies remedies) {
  private static final Pattern FAILURE = Pattern.compile("^(\\S+: )?(error|refused): ");
  private static final Pattern STATEMENT =
      Pattern.compile("^(\\S+: )?(error|refused|warning|note): ");

  /** The line `do:`, also as a list indents it. */
  private static final String TO_DO = "do: ";

  /** Returns the number of the first line that reports a failure. */
  Optional<Integer> firstFailure() {
    List<String> lines = text.lines().toList();
    return lines.stream().filter(FAILURE.asPredicate()).findFirst().map(lines::indexOf);
  }

  /**
   * Returns the ways out in their order. Each is a line `do:` with the lines `do: then` after it,
   * or a paragraph that begins with a condition or leads to a command. Notes, and the tips that
   * follow a good run, are left out.
   */
  List<Way> ways() {
    List<String> lines = text.replaceFirst("(?ms)^Next:$.*", "").lines().toList();
    List<Way> ways = new ArrayList<>();
    boolean isInParagraph = false;
    boolean isInNote = false;
    for (int number = 0; number < lines.size(); number++) {
      String text = lines.get(number).strip();
      Remedy line = remedies.partsOf(text);
      boolean isToDo = text.startsWith(TO_DO);
      boolean beginsParagraph = !isToDo && Way.beginsParagraph(text);
      if (STATEMENT.matcher(text).find()) {
        isInParagraph = false;
        isInNote = text.startsWith("note: ");
      } else if (isInNote && isToDo) {
        continue;
      } else if (text.startsWith(TO_DO + "then") || isInParagraph && !isToDo && !beginsParagraph) {
        ways.add(ways.remove(ways.size() - 1).plus(line));
      } else if (isToDo || beginsParagraph) {
        ways.add(new Way(number, line));
        isInParagraph = beginsParagraph;
      }
    }
    return ways;
  }

  /** Returns the same text for screens that differ only in their times. */
  String withoutTimes() {
    return toString().replaceAll("\\d+ (s|min)\\b|\\d{8}T\\d{6}Z|\\d\\d:\\d\\d(:\\d\\d)?", "");
  }

  @Override
  public String toString() {
    return "%s$ %s\n%s\n[exit %d]".formatted(place.orElse(""), command, text.stripTrailing(), exit);
  }
}
