package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Shell;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The name of a member: a host name with or without its domain (RFC 1123), in lower case. */
public record MemberName(String value) implements Comparable<MemberName> {
  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
  private static final Pattern CERTIFICATE = Pattern.compile("ca|server|client|.*-server|.*-key");

  private static final Set<String> DEFAULTS =
      Set.of("", "localhost", "localhost.localdomain", "alpine", "raspberrypi", "(none)");

  public MemberName {
    value = value.toLowerCase(Locale.ROOT);
    if (!isHostName(value)) {
      throw new IllegalArgumentException(
          "is not a host name: %s. Use letters, digits and hyphens, at most 63 between two dots"
              .formatted(value));
    }
    if (CERTIFICATE.matcher(value).matches()) {
      throw new IllegalArgumentException("is the name of a certificate file: " + value);
    }
  }

  /** Returns whether this is the name of a host that was never given one. */
  public static boolean isDefault(String hostname) {
    return DEFAULTS.contains(hostname);
  }

  /** Returns the command that gives a host this name. */
  public static String renameCommand(String name) {
    return "echo %1$s >/etc/hostname && hostname %1$s".formatted(Shell.quote(name));
  }

  /** Returns whether the text is a host name in lower case. */
  public static boolean isHostName(String value) {
    return value.length() <= 253
        && Stream.of(value.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
  }

  /**
   * Returns whether a host with this name is the member. If only one of the two names has a domain,
   * the domain is ignored.
   */
  public boolean matchesHostname(String hostname) {
    String host = hostname.toLowerCase(Locale.ROOT);
    return host.equals(value)
        || !value.contains(".") && firstLabel(host).equals(value)
        || !host.contains(".") && host.equals(firstLabel(value));
  }

  private static String firstLabel(String name) {
    int dot = name.indexOf('.');
    return dot < 0 ? name : name.substring(0, dot);
  }

  @Override
  public int compareTo(MemberName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
