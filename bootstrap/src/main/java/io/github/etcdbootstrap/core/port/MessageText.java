package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats problems and refusals for the terminal. Scripts look for the words at the start of the
 * lines: `error:`, `refused:`, `seen:` and `do:`.
 */
public final class MessageText {
  public static final String TO_DO = "  do: ";

  private MessageText() {}

  public static String of(Refusal refusal) {
    return "refused: " + body(refusal);
  }

  /** Returns the text of a refusal without the word `refused:` in front. */
  public static String body(Refusal refusal) {
    return refusal.reason() + "\n" + text(lines(refusal)) + footer(refusal.footer());
  }

  private static String text(List<Remedy> lines) {
    return lines.stream().map(line -> line.text() + "\n").collect(Collectors.joining());
  }

  /** Returns the lines between the reason of a refusal and its footer. */
  public static List<Remedy> lines(Refusal refusal) {
    return Stream.concat(
            refusal.evidence().stream().map(line -> Remedy.of(evidence(line))),
            refusal.remedies().stream().map(remedy -> remedy.between(TO_DO, "")))
        .toList();
  }

  /**
   * Returns the lines that follow a refusal, indented. The line above them contains a space,
   * because the boot script takes the last line that is not indented as the result of the run.
   */
  public static List<Remedy> footerLines(List<? extends CharSequence> lines) {
    Stream<Remedy> indented = lines.stream().map(line -> Remedy.of(line).between("  ", ""));
    return lines.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(Remedy.of(" ")), indented).toList();
  }

  public static String footer(List<? extends CharSequence> lines) {
    return text(footerLines(lines));
  }

  public static String of(Problem problem) {
    return "error: " + problem.cause() + "\n" + toDo(problem.remedy());
  }

  public static String evidence(String evidence) {
    return "  seen: " + evidence;
  }

  public static String toDo(String command) {
    return TO_DO + command;
  }
}
