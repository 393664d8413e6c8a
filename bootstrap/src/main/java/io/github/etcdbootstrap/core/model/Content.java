package io.github.etcdbootstrap.core.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;

/** The bytes of a small file. They may be secret, so they are never printed. */
public final class Content {
  private final int size;
  private final Supplier<byte[]> reader;
  private final Supplier<Sha256> checksum;
  private byte[] bytes;
  private Sha256 sum;

  private Content(byte[] bytes) {
    this(bytes.length, () -> bytes, () -> Sha256.of(bytes));
  }

  private Content(int size, Supplier<byte[]> reader, Supplier<Sha256> checksum) {
    this.size = size;
    this.reader = reader;
    this.checksum = checksum;
  }

  public static Content of(byte[] bytes) {
    return new Content(bytes.clone());
  }

  public static Content of(String text) {
    return new Content(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the content of a large file, which is only read if its bytes are needed. */
  public static Content onDemand(int size, Supplier<byte[]> reader, Supplier<Sha256> checksum) {
    return new Content(size, reader, checksum);
  }

  private synchronized byte[] loaded() {
    if (bytes == null) {
      bytes = reader.get();
    }
    return bytes;
  }

  public byte[] bytes() {
    return loaded().clone();
  }

  public int size() {
    return size;
  }

  /** Returns the checksum. It is computed only once, because that takes a while for a JAR. */
  public synchronized Sha256 sum() {
    if (sum == null) {
      sum = checksum.get();
    }
    return sum;
  }

  public String text() {
    return new String(loaded(), StandardCharsets.UTF_8);
  }

  /** Returns the text with each {@code word} replaced. */
  public Content replace(String word, String by) {
    return of(text().replace(word, by));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Content content && Arrays.equals(loaded(), content.loaded());
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(loaded());
  }

  @Override
  public String toString() {
    return size + " bytes";
  }
}
