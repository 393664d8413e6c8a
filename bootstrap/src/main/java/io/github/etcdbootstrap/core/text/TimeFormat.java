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
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm")
        .format(time.atZone(ZoneId.systemDefault()));
  }
}
