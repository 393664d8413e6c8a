package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lays out problems and refusals for the terminal. Scripts look for the words at the start of the
 * lines: `error:`, `refused:`, `seen:` and `do:`.
 */
public final class MessageText {
  public static final String TO_DO = "  do: ";

  private MessageText() {}

  public static Remedy of(Refusal refusal) {
    return body(refusal).after("refused: ");
  }

  /** Returns a refusal without the word `refused:` in front. */
  public static Remedy body(Refusal refusal) {
    Stream<List<Remedy>> lines =
        Stream.of(List.of(Remedy.of(refusal.reason())), lines(refusal), footer(refusal.footer()));
    return Remedy.join("\n", lines.flatMap(List::stream).toList());
  }

  /** Returns the lines between the reason of a refusal and its footer. */
  public static List<Remedy> lines(Refusal refusal) {
    return Stream.concat(
            refusal.evidence().stream().map(line -> Remedy.of(evidence(line))),
            refusal.remedies().stream().map(MessageText::toDo))
        .toList();
  }

  /**
   * Returns the lines that follow a refusal, indented. The line above them contains a space,
   * because the boot script takes the last line that is not indented as the result of the run.
   */
  public static List<Remedy> footer(List<Remedy> lines) {
    Stream<Remedy> indented = lines.stream().map(line -> line.after("  "));
    return lines.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(Remedy.of(" ")), indented).toList();
  }

  public static Remedy of(Problem problem) {
    return withRemedy("error: " + problem.cause(), problem.remedy());
  }

  /** Returns a line, and what to do below it. */
  public static Remedy withRemedy(String line, Remedy remedy) {
    return toDo(remedy).after(line + "\n");
  }

  public static String evidence(String evidence) {
    return "  seen: " + evidence;
  }

  public static String toDo(String byHand) {
    return TO_DO + byHand;
  }

  public static Remedy toDo(Remedy remedy) {
    return remedy.after(TO_DO);
  }
}
