package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes the checksums of large files with the machine's own `sha256sum`. Java takes several
 * times as long on a processor without instructions for it, like that of a Pi.
 */
public final class Sha256sum {
  private static final Pattern SUM = Pattern.compile("[0-9a-f]{64}");

  private final Commands commands;

  public Sha256sum() {
    this(new Commands(Commands.PATH));
  }

  Sha256sum(Commands commands) {
    this.commands = commands;
  }

  /** A checksum that is being computed. */
  public interface Pending {
    /** Waits for the result. */
    Sha256 get() throws IOException;
  }

  /** Starts to compute a checksum. Several can be computed in parallel. */
  public Pending start(Path file) {
    try {
      Process process = commands.start("sha256sum", file.toAbsolutePath().toString());
      return () -> {
        byte[] output = process.getInputStream().readAllBytes();
        Matcher sum = SUM.matcher(new String(output, StandardCharsets.UTF_8));
        // If it could not read the file, neither can Java, which then throws an exception with the
        // reason.
        return sum.find() ? new Sha256(sum.group()) : read(file);
      };
    } catch (IOException e) {
      // The program is not installed.
      return () -> read(file);
    }
  }

  private static Sha256 read(Path file) throws IOException {
    MessageDigest digest = Sha256.digest();
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return Sha256.finish(digest);
  }
}
