package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.program.Keyboard;
import io.github.etcdbootstrap.core.program.TerminalSize;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Terminal;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Shows an overview until `q` or a signal ends it: on a terminal in place, and otherwise again
 * after each change of a state or a problem.
 */
final class WatchScreen {
  private static final Duration BETWEEN_FRAMES = Duration.ofMillis(500);
  private static final String OTHER_SCREEN = "\u001b[?1049h";
  private static final String USUAL_SCREEN = "\u001b[?1049l";
  private static final String HOME = "\u001b[H";
  private static final String CLEAR_LINE = "\u001b[2K";
  private static final String CLEAR_BELOW = "\u001b[J";

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final boolean colors;
  private final RemedyPrinter printer;
  private final Keyboard keyboard = new Keyboard(System.in);
  private boolean isClosed;

  WatchScreen(boolean colors, RemedyPrinter printer) {
    this.colors = colors;
    this.printer = printer;
  }

  void show(Supplier<Overview> overviews, boolean isTerminal, Clock clock) {
    if (isTerminal) {
      Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end"));
      print(OTHER_SCREEN);
      keyboard.listen();
    }
    for (Object shown = null;
        !out.checkError() && !keyboard.hasQuit();
        clock.sleep(BETWEEN_FRAMES)) {
      Overview overview = overviews.get();
      List<String> lines = new OverviewScreen(overview, colors, printer).text().lines().toList();
      String time = "%tT".formatted(clock.now().atZone(ZoneId.systemDefault()));
      Object states =
          List.of(
              overview.findings(),
              overview.pis().stream().map(pi -> pi.etcd() + pi.k3s()).toList());
      if (isTerminal) {
        print(
            frame(
                lines,
                time + "  q or Ctrl-C ends this",
                TerminalSize.current().orElse(Terminal.USUAL)));
      } else if (!states.equals(shown)) {
        print("--- %s\n%s\n".formatted(time, String.join("\n", lines)));
      }
      shown = states;
    }
  }

  /** Returns the text that replaces the screen. The terminal never has to wrap or scroll it. */
  static String frame(List<String> lines, String footer, Terminal size) {
    List<String> rows = lines.stream().flatMap(line -> size.split(line).stream()).toList();
    int room = Math.max(1, size.rows() - 1);
    if (rows.size() > room) {
      rows = rows.stream().filter(row -> !row.isEmpty()).toList();
    }
    String more =
        rows.size() > room ? "  (%d more rows: status)".formatted(rows.size() - room) : "";
    return rows.stream()
        .limit(room)
        .map(row -> CLEAR_LINE + row + "\r\n")
        .collect(Collectors.joining("", HOME, CLEAR_BELOW + size.split(footer + more).get(0)));
  }

  private synchronized void print(String text) {
    if (!isClosed) {
      out.print(text);
      out.flush();
    }
  }

  private synchronized void close() {
    print(USUAL_SCREEN);
    isClosed = true;
    keyboard.restore();
  }
}
