package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One way out that a screen offers.
 *
 * @param line the number of its first line
 */
record Way(int line, Remedy steps) {
  private static final Pattern PARAGRAPH =
      Pattern.compile(
          "^(If |Only if |To |Next|Some )|[.] (Next:|Once that is fixed:|To do without it:)|; run .* on the next");

  /** The words with which a condition begins. */
  private static final Pattern SOUNDS_CONDITIONAL =
      Pattern.compile("(?i)^(do: )?(or, )?(only if|if|unless|is) ");

  static boolean beginsParagraph(String text) {
    return PARAGRAPH.matcher(text).find();
  }

  Way plus(Remedy next) {
    return new Way(line, steps.then("\n").then(next));
  }

  List<String> conditions() {
    List<String> conditions = new ArrayList<>();
    for (RemedyPart part : steps.parts()) {
      if (part instanceof RemedyPart.Condition condition) {
        conditions.add(condition.text());
      }
    }
    return conditions;
  }

  boolean hidesCondition() {
    return conditions().isEmpty() && SOUNDS_CONDITIONAL.matcher(toString()).find();
  }

  boolean startsOver() {
    return toString().matches("(?is).*(start over|start an empty cluster).*");
  }

  /** Returns true if a command needs a snapshot or a file server, which the owner lacks. */
  boolean needsFile() {
    return steps.commands().stream()
        .anyMatch(command -> command.line().matches(".* (FILE|SERVER)\\b.*"));
  }

  @Override
  public String toString() {
    return Spelled.text(steps);
  }
}
