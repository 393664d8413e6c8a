package io.github.etcdbootstrap.core.program;

import io.github.etcdbootstrap.core.text.Terminal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of the terminal on which this program runs. The owner may change it at any time. */
public final class TerminalSize {
  private static final long NANOS_BETWEEN_QUERIES = 1_000_000_000;
  private static final int FEWEST_COLUMNS = 20;
  private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{0,3})\\s*");

  private static Optional<Terminal> last = Optional.empty();
  private static long nextQuery = System.nanoTime();

  private TerminalSize() {}

  /** Returns the present size; empty if there is no terminal, or it does not tell. */
  public static synchronized Optional<Terminal> current() {
    if (System.console() != null && System.nanoTime() - nextQuery >= 0) {
      last = query();
      nextQuery = System.nanoTime() + NANOS_BETWEEN_QUERIES;
    }
    return last;
  }

  private static Optional<Terminal> query() {
    return Keyboard.shell("stty size </dev/tty")
        .map(SIZE::matcher)
        .filter(Matcher::matches)
        .map(size -> new Terminal(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1))))
        .filter(terminal -> terminal.columns() >= FEWEST_COLUMNS);
  }
}
