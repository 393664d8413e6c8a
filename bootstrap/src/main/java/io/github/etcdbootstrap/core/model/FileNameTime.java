package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Parse;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the time of a snapshot from its file name. The time of the file itself changes when it is
 * copied.
 */
public final class FileNameTime {
  /** The form that this program uses. */
  private static final Pattern STAMP =
      Pattern.compile(".*(\\d{4})(\\d\\d)(\\d\\dT\\d\\d)(\\d\\d)(\\d\\dZ).*");

  /** The form that K3s uses: the name ends with the seconds since 1970. */
  private static final Pattern SECONDS = Pattern.compile(".*-(\\d{10})(?:\\.[a-z]+)*");

  private FileNameTime() {}

  /** Returns the time in a name; empty if there is none. */
  public static Optional<Instant> of(String name) {
    Matcher stamp = STAMP.matcher(name);
    Matcher seconds = SECONDS.matcher(name);
    if (stamp.matches()) {
      return Parse.time(stamp.replaceFirst("$1-$2-$3:$4:$5"));
    }
    return seconds.matches()
        ? Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds.group(1))))
        : Optional.empty();
  }
}
