package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Parse;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of an etcd release, for example 3.5.2. */
public record EtcdVersion(int major, int minor, int patch) implements Comparable<EtcdVersion> {
  public static final EtcdVersion DEFAULT = new EtcdVersion(3, 5, 2);

  private static final Pattern FORM = Pattern.compile("v?(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,4})");
  private static final Comparator<EtcdVersion> ORDER =
      Comparator.comparingInt(EtcdVersion::major)
          .thenComparingInt(EtcdVersion::minor)
          .thenComparingInt(EtcdVersion::patch);

  /**
   * Parses a version.
   *
   * @throws IllegalArgumentException if the text does not look like 3.5.2
   */
  public static EtcdVersion parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not a version of the form 3.5.2: " + text);
    }
    return new EtcdVersion(
        Integer.parseInt(matcher.group(1)),
        Integer.parseInt(matcher.group(2)),
        Integer.parseInt(matcher.group(3)));
  }

  /** Parses a version; empty if the text is not one. */
  public static Optional<EtcdVersion> read(String text) {
    return Parse.of(EtcdVersion::parse, text.strip());
  }

  public boolean isOfSameMinor(EtcdVersion other) {
    return major == other.major && minor == other.minor;
  }

  /** Returns whether this is a lower minor version than the other one. */
  public boolean isOfEarlierMinor(EtcdVersion other) {
    return !isOfSameMinor(other) && compareTo(other) < 0;
  }

  /** Returns the major and minor version, for example 3.5. */
  public String series() {
    return major + "." + minor;
  }

  @Override
  public int compareTo(EtcdVersion other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
