package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.program.TerminalSize;
import io.github.etcdbootstrap.core.text.Terminal;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lines at the bottom of a terminal that are updated in place, while other output scrolls above
 * them. If the output is not a terminal, only the other output is printed.
 */
public class LiveLines {
  private static final String NO_WRAP = "\u001b[?7l";
  private static final String WRAP = "\u001b[?7h";

  /** The lines that were drawn last. All prompts share their terminal. */
  private static volatile Optional<LiveLines> onScreen = Optional.empty();

  private final PrintStream out;
  private final boolean terminal;
  private List<String> lines = List.of();
  private Consumer<String> log = line -> {};
  private int drawn;
  private int questions;
  private boolean closed;

  protected LiveLines(PrintStream out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /** Takes the changing lines off the screen while this program or ssh asks a question there. */
  public static <T> T whileAsking(Supplier<T> question) {
    Optional<LiveLines> shown = onScreen;
    shown.ifPresent(lines -> lines.countQuestions(1));
    try {
      return question.get();
    } finally {
      shown.ifPresent(lines -> lines.countQuestions(-1));
    }
  }

  private synchronized void countQuestions(int change) {
    erase();
    questions += change;
    draw();
  }

  public final boolean isTerminal() {
    return terminal;
  }

  /** Passes each further line that stays to a log. */
  public final synchronized void logTo(Consumer<String> receiver) {
    log = receiver;
  }

  /** Logs something that a terminal shows only for a while. */
  protected final synchronized void logOnly(String line) {
    log.accept(line);
  }

  /** Prints a line that stays, above the lines that change. */
  public final synchronized void say(String line) {
    if (!closed) {
      log.accept(line);
      erase();
      out.println(line);
      draw();
    }
  }

  /**
   * Prints a last line and ignores everything after it, so that a run that ends on purpose does not
   * look like a failure.
   */
  public final synchronized void close(String last) {
    say(last);
    closed = true;
  }

  /** Replaces the changing lines. Does nothing if the output is not a terminal. */
  protected final synchronized void replaceLines(List<String> lines) {
    if (terminal && !closed) {
      onScreen = Optional.of(this);
      erase();
      this.lines = List.copyOf(lines);
      draw();
    }
  }

  private void erase() {
    if (drawn > 0) {
      out.print("\u001b[" + drawn + "F\u001b[J");
    }
  }

  /**
   * Draws the lines, each on as many rows as fit. The terminal must not wrap or scroll them itself,
   * or they could not be erased.
   */
  private void draw() {
    drawn = 0;
    if (!lines.isEmpty() && questions == 0) {
      Terminal size = TerminalSize.current().orElse(Terminal.USUAL);
      int most = Math.max(1, (size.rows() - 1) / lines.size());
      out.print(NO_WRAP);
      for (String line : lines) {
        List<String> rows = size.split(line).stream().limit(most).toList();
        rows.forEach(out::println);
        drawn += rows.size();
      }
      out.print(WRAP);
    }
    out.flush();
  }
}
