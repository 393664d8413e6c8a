package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The result of reading a whole snapshot.
 *
 * @param isComplete whether its last bytes are the SHA-256 of the rest
 * @param encrypted the names of the keys that are encrypted with K3s' token; may include deleted
 *     ones
 */
record SnapshotSummary(boolean isComplete, Set<String> encrypted) {
  private static final int CHUNK_LENGTH = 64 << 10;
  private static final int CHECKSUM_LENGTH = 32;
  private static final String BOOTSTRAP = "/bootstrap/";
  private static final Pattern KEY = Pattern.compile(BOOTSTRAP + "[0-9a-f]{12}");
  private static final int KEY_LENGTH = BOOTSTRAP.length() + 12;

  static SnapshotSummary of(Path file) throws IOException {
    Set<String> encrypted = new TreeSet<>();
    MessageDigest digest = Sha256.digest();
    long remaining = Files.size(file) - CHECKSUM_LENGTH;
    String end = "";
    try (InputStream in = Files.newInputStream(file)) {
      while (remaining > 0) {
        byte[] chunk = in.readNBytes((int) Math.min(CHUNK_LENGTH, remaining));
        digest.update(chunk);
        remaining = chunk.length == 0 ? 0 : remaining - chunk.length;
        String text = end + new String(chunk, StandardCharsets.ISO_8859_1);
        if (text.contains(BOOTSTRAP)) {
          KEY.matcher(text).results().map(MatchResult::group).forEach(encrypted::add);
        }
        end = text.substring(Math.max(0, text.length() - KEY_LENGTH + 1));
      }
      return new SnapshotSummary(
          Arrays.equals(digest.digest(), in.readNBytes(CHECKSUM_LENGTH)), encrypted);
    }
  }
}
