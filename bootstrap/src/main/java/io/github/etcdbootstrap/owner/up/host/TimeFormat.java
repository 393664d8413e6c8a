package io.github.etcdbootstrap.owner.up.host;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Words for the time at which something was saved. */
public final class TimeFormat {
  private TimeFormat() {}

  /** Returns the date and time in this machine's time zone. */
  public static String date(Instant then, Instant now) {
    ZoneId here = ZoneId.systemDefault();
    boolean thisYear = then.atZone(here).getYear() == now.atZone(here).getYear();
    return DateTimeFormatter.ofPattern(
            thisYear ? "d MMMM, HH:mm" : "d MMMM yyyy, HH:mm", Locale.ENGLISH)
        .withZone(here)
        .format(then);
  }
}
