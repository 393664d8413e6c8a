package io.github.etcdbootstrap;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates programs for tests that run beside others in one JVM. A child process writes the file. If
 * the JVM did, a process that another thread starts at that moment would inherit the open file, and
 * the program could not be executed until it is closed there too: "Text file busy".
 */
public final class Executables {
  private Executables() {}

  public static Path write(Path file, String script) throws IOException {
    return write(file, script.getBytes(StandardCharsets.UTF_8));
  }

  public static Path copy(Path program, Path file) throws IOException {
    return write(file, Files.readAllBytes(program));
  }

  private static Path write(Path file, byte[] content) throws IOException {
    Process writer =
        new ProcessBuilder("sh", "-c", "cat >\"$0\" && chmod 755 \"$0\"", file.toString()).start();
    try (OutputStream input = writer.getOutputStream()) {
      input.write(content);
    }
    try {
      if (writer.waitFor() != 0) {
        throw new IOException("cannot write " + file);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("while writing " + file);
    }
    return file;
  }
}
