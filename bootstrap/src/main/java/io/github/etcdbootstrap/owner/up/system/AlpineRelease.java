package io.github.etcdbootstrap.owner.up.system;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Alpine, such as 3.23. */
record AlpineRelease(int major, int minor) {
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})");

  /** Finds the first release in a text such as `3.23.1-r0` or `Alpine Linux v3.23`. */
  static Optional<AlpineRelease> find(String text) {
    Matcher number = NUMBER.matcher(text);
    return number.find()
        ? Optional.of(
            new AlpineRelease(Integer.parseInt(number.group(1)), Integer.parseInt(number.group(2))))
        : Optional.empty();
  }

  AlpineRelease next() {
    return new AlpineRelease(major, minor + 1);
  }

  boolean isAfter(AlpineRelease other) {
    return major == other.major ? minor > other.minor : major > other.major;
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
