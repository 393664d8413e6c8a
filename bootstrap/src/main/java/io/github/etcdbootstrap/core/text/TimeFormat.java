package io.github.etcdbootstrap.core.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** The one way in which a time is written. It begins like a day alone, as options take it. */
public final class TimeFormat {
  private TimeFormat() {}

  /** Returns the day in UTC, so that all machines name the same one. */
  public static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  /** Returns a time such as `2026-03-01 03:10`, in this machine's time zone. */
  public static String date(Instant time) {
    return format(time, ZoneId.systemDefault());
  }

  /**
   * Returns a time such as `2026-03-01 03:10 UTC`, for a message that may be read in another time
   * zone, such as that of a Pi.
   */
  public static String utc(Instant time) {
    return format(time, ZoneOffset.UTC) + " UTC";
  }

  /** Does the same with a time from a file. A text that is not a time is returned as it is. */
  public static String utc(String stored) {
    return Parse.time(stored).map(TimeFormat::utc).orElse(stored);
  }

  private static String format(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").format(time.atZone(zone));
  }
}
