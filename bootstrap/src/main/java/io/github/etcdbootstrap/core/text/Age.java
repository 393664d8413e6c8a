package io.github.etcdbootstrap.core.text;

import java.time.Duration;

/** Formats how long ago something happened. */
public final class Age {
  private Age() {}

  /** Returns an age such as `5 min`, `36 h` or `3 days`. */
  public static String of(Duration age) {
    if (age.toHours() < 1) {
      return Math.max(0, age.toMinutes()) + " min";
    }
    return age.toHours() < 48 ? age.toHours() + " h" : age.toDays() + " days";
  }
}
