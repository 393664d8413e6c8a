package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A public key with the parts that it has in a line of `authorized_keys`: options, type, key and
 * comment (sshd(8)).
 *
 * @param options the options, with a space at the end; usually empty
 * @param encoded the key in Base64; its end may be missing
 * @param comment usually names the key's owner
 */
public record LoginKey(String options, String type, String encoded, String comment) {
  /**
   * Spaces within quotes are a part of an option. Every key starts with the length of its type:
   * four bytes, three of which are zero.
   */
  private static final Pattern LINE =
      Pattern.compile(
          "((?:(?:[^\\s\"]|\"(?:[^\"\\\\]|\\\\.)*+\")++\\s+)?)"
              + "((?:ssh|ecdsa|sk)-[\\w@.-]+)\\s+(AAAA[A-Za-z0-9+/]*=*)(?:\\s+(.*))?");

  /** The options that sshd knows. It ignores lines with any others. */
  private static final Pattern OPTIONS =
      Pattern.compile(
          "(?i)(?:(?:^|,)(?:(?:no-)?(?:agent-forwarding|port-forwarding|pty|user-rc|x11-forwarding)"
              + "|restrict|cert-authority|no-touch-required|verify-required"
              + "|(?:command|environment|expiry-time|from|permitlisten|permitopen|principals|tunnel)"
              + "=\"(?:[^\"\\\\]|\\\\.)*+\"))+\\s+");

  private static final Pattern FOR_A_COMMAND = Pattern.compile("(?i)(?:^|,)command=");

  /** The number of parts of each type of key, including the type itself (RFC 4253, 5656, 8709). */
  private static final Map<String, Integer> PARTS =
      Map.of(
          "ssh-rsa", 3,
          "ssh-ed25519", 2,
          "ecdsa-sha2-nistp256", 3,
          "ecdsa-sha2-nistp384", 3,
          "ecdsa-sha2-nistp521", 3,
          "sk-ssh-ed25519@openssh.com", 3,
          "sk-ecdsa-sha2-nistp256@openssh.com", 4);

  private static final int FEWEST = 2;

  /** Parses a line; empty if it does not contain a key. */
  public static Optional<LoginKey> read(String line) {
    Matcher found = LINE.matcher(line);
    if (!found.matches()) {
      return Optional.empty();
    }
    String comment = found.group(4) == null ? "" : found.group(4);
    return Optional.of(new LoginKey(found.group(1), found.group(2), found.group(3), comment));
  }

  /** Returns the type that is stored in the key itself; empty if there is none. */
  public static String typeOf(String encoded) {
    return parts(decoded(encoded)).stream().findFirst().orElse("");
  }

  /** Returns whether the end of the key is missing, according to the lengths in it. */
  public boolean isCut() {
    return parts(decoded(encoded)).size() < PARTS.getOrDefault(type, FEWEST);
  }

  private boolean isDamaged() {
    byte[] key = decoded(encoded);
    List<String> parts = parts(key);
    int length = parts.stream().mapToInt(part -> Integer.BYTES + part.length()).sum();
    return length != key.length
        || parts.size() != PARTS.getOrDefault(type, parts.size())
        || !parts.get(0).equals(type);
  }

  /** Returns the complete parts of a key. Each one follows its length (RFC 4251, 5). */
  private static List<String> parts(byte[] key) {
    List<String> parts = new ArrayList<>();
    ByteBuffer rest = ByteBuffer.wrap(key);
    while (rest.remaining() >= Integer.BYTES) {
      int length = rest.getInt();
      if (length < 0 || length > rest.remaining()) {
        return parts;
      }
      parts.add(new String(key, rest.position(), length, StandardCharsets.ISO_8859_1));
      rest.position(rest.position() + length);
    }
    return parts;
  }

  /** Decodes as much of the key as there is. Its last characters may be missing. */
  private static byte[] decoded(String encoded) {
    String bare = encoded.replaceAll("[^A-Za-z0-9+/]", "");
    int odd = bare.length() % 4 == 1 ? 1 : 0;
    return Base64.getDecoder().decode(bare.substring(0, bare.length() - odd));
  }

  /** Returns why sshd would not accept the key; empty if it would. */
  public Optional<Problem> problem(String place) {
    if (!options.isEmpty() && !OPTIONS.matcher(options).matches()) {
      return problem(
          "%s has `%s` before the key, which sshd does not accept"
              .formatted(place, SafeText.text(options.strip())),
          "correct it, or keep only the key in that line");
    } else if (type.contains("-cert-")) {
      return problem(
          place + " is a certificate, not a key",
          "name the .pub file of the key for which it was issued");
    } else if (type.equals("ssh-dss")) {
      return problem(
          place + " is a DSA key, which ssh no longer accepts",
          "generate another: ssh-keygen -t ed25519");
    } else if (isCut()) {
      return problem(place + " has a key that is cut short", "copy all of it: it is one long line");
    } else if (isDamaged()) {
      return problem(place + " has a key that is damaged", "copy it again from where it was made");
    }
    return Optional.empty();
  }

  private static Optional<Problem> problem(String cause, String remedy) {
    return Optional.of(new Problem(cause, remedy));
  }

  /** Returns whether the key can only run a fixed command. */
  public boolean isForOneCommand() {
    return FOR_A_COMMAND.matcher(options).find();
  }

  /** Returns the type and the key in a form that does not depend on who wrote it down. */
  public String key() {
    return type + " " + Base64.getEncoder().encodeToString(decoded(encoded));
  }

  /** Returns the checksum by which ssh names the key. */
  public String fingerprint() {
    byte[] sum = Sha256.digest().digest(decoded(encoded));
    return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(sum);
  }

  /** Returns the line for `authorized_keys`. */
  public String line() {
    return (options + key() + " " + comment).strip();
  }

  /** Returns the comment, which usually names the key's owner. */
  @Override
  public String toString() {
    return SafeText.text(comment.isEmpty() ? type : comment);
  }
}
