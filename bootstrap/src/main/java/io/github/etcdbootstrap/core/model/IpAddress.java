package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Parse;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** An IPv4 or IPv6 address in its canonical form (RFC 5952), without a zone. */
public record IpAddress(String value) {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern FORM =
      Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

  public IpAddress {
    value = canonical(value);
  }

  /** Parses an address; empty if the text is not one. */
  public static Optional<IpAddress> read(String text) {
    return Parse.of(IpAddress::new, text);
  }

  /** Returns the IPv4 address with these 32 bits. */
  public static IpAddress ofV4(int bits) {
    return new IpAddress(
        "%d.%d.%d.%d".formatted(bits >>> 24, bits >> 16 & 0xff, bits >> 8 & 0xff, bits & 0xff));
  }

  /** Returns the address for use in a URL: IPv6 addresses have brackets there (RFC 3986, 3.2.2). */
  public String inUrl() {
    return isV4() ? value : "[" + value + "]";
  }

  public boolean isV4() {
    return value.indexOf(':') < 0;
  }

  public InetAddress inet() {
    return parse(value);
  }

  private static String canonical(String text) {
    // Java would take 192.168.7.256 for a name and look it up.
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException("not an IPv4 or IPv6 address: " + text);
    }
    String address = parse(text).getHostAddress();
    return address.indexOf(':') < 0 ? address : shortened(address);
  }

  /**
   * Replaces the longest run of zeros with two colons; the first one if several are equally long
   * (RFC 5952, 4.2).
   */
  private static String shortened(String address) {
    String padded = ":" + address + ":";
    for (int zeros = 8; zeros > 1; zeros--) {
      int at = padded.indexOf(":0".repeat(zeros) + ":");
      if (at >= 0) {
        return address.substring(0, Math.max(at - 1, 0))
            + "::"
            + address.substring(Math.min(at + 2 * zeros, address.length()));
      }
    }
    return address;
  }

  private static InetAddress parse(String literal) {
    try {
      return InetAddress.getByName(literal);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IPv4 or IPv6 address: " + literal, e);
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
