package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.port.Report;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The line that shows the progress of a run. On a terminal it is updated in place; otherwise, a
 * plain line is printed now and then.
 */
public class StatusLine extends LiveLines {
  private static final long NANOS_BETWEEN_PLAIN_LINES = 10_000_000_000L;
  private static final long NANOS_BETWEEN_BARS = 100_000_000L;
  private static final int BAR = 20;
  private static final double MEGABYTE = 1_000_000;

  private String shown = "";
  private long shownAt;

  public StatusLine(PrintStream out, boolean terminal) {
    super(out, terminal);
  }

  public final void show(String line) {
    show(line, "");
  }

  /** Shows a line with a time. In a log, another time alone is not worth a new line. */
  protected final void show(String line, String time) {
    showOnTerminal(line + time);
    boolean isLongAgo = System.nanoTime() - shownAt > NANOS_BETWEEN_PLAIN_LINES;
    if (!isTerminal() && (!line.equals(shown) || isLongAgo)) {
      say(line + time);
      shownAt = System.nanoTime();
    }
    shown = line;
  }

  /** Shows something that is not worth a line if the output is not a terminal. */
  public final void showOnTerminal(String what) {
    replaceLines(List.of(what));
  }

  public final void clear() {
    replaceLines(List.of());
    shown = "";
  }

  /**
   * Shows the progress of a download: on a terminal as a bar with the speed and the remaining time,
   * otherwise as a line for each quarter.
   */
  public Report.Download downloading(URI source, OptionalLong total) {
    show("fetching " + source);
    return new DownloadProgress(source.getPath().replaceFirst(".*/", ""), total);
  }

  private final class DownloadProgress implements Report.Download {
    private final String name;
    private final OptionalLong total;
    private final long start = System.nanoTime();
    private long lastShown;
    private long lastQuarter;

    DownloadProgress(String name, OptionalLong total) {
      this.name = name;
      this.total = total;
    }

    @Override
    public void arrived(long bytes) {
      long now = System.nanoTime();
      // A quarter of the size; if the size is not known, a quarter of 20 MB.
      long quarter = 4 * bytes / Math.max(1, total.orElse(20_000_000));
      if (isTerminal() ? now - lastShown > NANOS_BETWEEN_BARS : quarter > lastQuarter) {
        lastShown = now;
        lastQuarter = quarter;
        show(name + " " + bar(bytes) + figures(bytes, (now - start) / 1e9));
      }
    }

    @Override
    public void close() {
      clear();
    }

    private String bar(long bytes) {
      if (!isTerminal() || total.isEmpty()) {
        return "";
      }
      int done = (int) Math.min(BAR, BAR * bytes / Math.max(1, total.getAsLong()));
      return "[" + "=".repeat(done) + " ".repeat(BAR - done) + "] ";
    }

    private String figures(long bytes, double seconds) {
      double rate = bytes / Math.max(seconds, 0.001);
      double whole = total.orElse(0);
      String form = whole == 0 ? "%.1f MB, %3$.1f MB/s" : "%.1f of %.1f MB, %.1f MB/s, %.0f s left";
      return String.format(
          Locale.ROOT,
          form,
          bytes / MEGABYTE,
          whole / MEGABYTE,
          rate / MEGABYTE,
          (whole - bytes) / rate);
    }
  }
}
