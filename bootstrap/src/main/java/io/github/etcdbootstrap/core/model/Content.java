package io.github.etcdbootstrap.core.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;

/** The bytes of a small file. They may be secret, so they are never printed. */
public final class Content {
  private final byte[] bytes;
  private final Function<byte[], Sha256> checksum;
  private Sha256 sum;

  private Content(byte[] bytes) {
    this(bytes, Sha256::of);
  }

  private Content(byte[] bytes, Function<byte[], Sha256> checksum) {
    this.bytes = bytes;
    this.checksum = checksum;
  }

  public static Content of(byte[] bytes) {
    return new Content(bytes.clone());
  }

  public static Content of(String text) {
    return new Content(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the same content, whose checksum is computed in a faster way. */
  public Content summedBy(Supplier<Sha256> faster) {
    return new Content(bytes, any -> faster.get());
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  public int size() {
    return bytes.length;
  }

  /** Returns the checksum. It is computed only once, because that takes a while for a JAR. */
  public synchronized Sha256 sum() {
    if (sum == null) {
      sum = checksum.apply(bytes);
    }
    return sum;
  }

  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Returns the text with each {@code word} replaced. */
  public Content replace(String word, String by) {
    return of(text().replace(word, by));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Content content && Arrays.equals(bytes, content.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length + " bytes";
  }
}
