package io.github.etcdbootstrap.core.text;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time at the end of a line of progress, such as `(1:20 of 5:00 min)`. */
public final class WaitTime {
  private static final Pattern SUFFIX =
      Pattern.compile(" \\((\\d{1,6}):(\\d\\d)( of [\\d:]+ min\\)| min of \\d+ h\\))$");

  private WaitTime() {}

  /** Returns the suffix for a wait that begins now. */
  public static String of(Duration timeout) {
    return of(Duration.ZERO, timeout);
  }

  public static String of(Duration waited, Duration timeout) {
    boolean isInHours =
        timeout.toHours() > 1 && timeout.equals(Duration.ofHours(timeout.toHours()));
    String limit = isInHours ? " min of " + timeout.toHours() + " h" : " of " + minutes(timeout);
    return " (" + digits(waited) + limit + ")";
  }

  /** Returns a time such as `1:20 min`. */
  public static String minutes(Duration time) {
    return digits(time) + " min";
  }

  public static boolean isIn(String line) {
    return SUFFIX.matcher(line).find();
  }

  /** Returns a line as it reads some time later. A line without a timeout gets only that time. */
  public static String advance(String line, Duration by) {
    Matcher suffix = SUFFIX.matcher(line);
    if (!suffix.find()) {
      return by.toSeconds() == 0 ? line : line + " (" + minutes(by) + ")";
    }
    Duration waited =
        by.plusMinutes(Long.parseLong(suffix.group(1)))
            .plusSeconds(Long.parseLong(suffix.group(2)));
    return line.substring(0, suffix.start()) + " (" + digits(waited) + suffix.group(3);
  }

  private static String digits(Duration time) {
    return time.toMinutes() + (time.toSecondsPart() < 10 ? ":0" : ":") + time.toSecondsPart();
  }
}
