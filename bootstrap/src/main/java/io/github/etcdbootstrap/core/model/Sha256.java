package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** A SHA-256 checksum (FIPS 180-4) as 64 hexadecimal digits in lower case. */
public record Sha256(String hex) {
  private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

  public Sha256 {
    hex = hex.toLowerCase(Locale.ROOT);
    if (!FORM.matcher(hex).matches()) {
      throw new IllegalArgumentException("not a SHA-256 sum (64 hex digits): " + hex);
    }
  }

  public static Sha256 of(byte[] bytes) {
    MessageDigest digest = digest();
    digest.update(bytes);
    return finish(digest);
  }

  /** Returns the checksum of everything that {@code digest} has received. */
  public static Sha256 finish(MessageDigest digest) {
    return new Sha256(HexFormat.of().formatHex(digest.digest()));
  }

  public static MessageDigest digest() {
    return Unchecked.of(() -> MessageDigest.getInstance("SHA-256"));
  }

  @Override
  public String toString() {
    return hex;
  }
}
