package io.github.etcdbootstrap.advice;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.mockito.MockMakers;
import org.mockito.MockSettings;
import org.mockito.stubbing.Answer;

/**
 * Remembers the remedies that a command prints, to find their parts behind the lines of a screen.
 */
public final class PrintedRemedies {
  private final Map<String, Remedy> byText = new ConcurrentHashMap<>();

  /** Returns a printer that prints as this one does, and is watched. */
  public RemedyPrinter watching(RemedyPrinter printer) {
    Answer<Object> answer =
        call -> {
          if (call.getMethod().getName().equals("text")) {
            remember(call.<Remedy>getArgument(0).forReader(printer.reader()), printer);
          }
          return call.getMethod().invoke(printer, call.getArguments());
        };
    return mock(RemedyPrinter.class, answering(answer));
  }

  /** The project's usual mock maker cannot stand in for a record or a static method. */
  public static MockSettings answering(Answer<Object> answer) {
    return withSettings().mockMaker(MockMakers.INLINE).stubOnly().defaultAnswer(answer);
  }

  private void remember(Remedy remedy, RemedyPrinter printer) {
    for (Remedy line : remedy.lines()) {
      if (!line.parts().stream().allMatch(RemedyPart.Words.class::isInstance)) {
        String printed = printer.text(line);
        byText.put(printed.strip(), TypedCommands.in(printed, line, printer.reader()));
      }
    }
  }

  /** Returns the parts of a line. `up` puts the name of a Pi in front of that Pi's lines. */
  Remedy partsOf(String line) {
    String text = line.strip();
    for (int start = 0; start < text.length(); start++) {
      Remedy known = byText.get(text.substring(start));
      if (known != null) {
        return known.after(text.substring(0, start));
      }
    }
    return Remedy.of(text);
  }
}
