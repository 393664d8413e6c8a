package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.host.FileErrors;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads and shortens the end of a large file. */
public final class FileTail {
  private FileTail() {}

  /** Returns the last bytes of a file, each as one character; none if it cannot be read. */
  public static String read(String name, int bytes) {
    try (RandomAccessFile file = new RandomAccessFile(name, "r")) {
      byte[] tail = new byte[(int) Math.min(bytes, file.length())];
      file.seek(file.length() - tail.length);
      file.readFully(tail);
      return new String(tail, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  public static void cut(String name, int bytes) {
    try (RandomAccessFile file = new RandomAccessFile(name, "rw")) {
      file.setLength(file.length() - bytes);
    } catch (IOException e) {
      throw FileErrors.of("writing", Path.of(name), e);
    }
  }
}
