package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds public ssh keys in text that was copied, sent or saved: `.pub` files, `authorized_keys`,
 * keys that a mail program has broken into lines, and the format of PuTTYgen (RFC 4716).
 */
final class LoginKeyText {
  /** Characters before a key that was quoted in a mail or is part of a list. */
  private static final Pattern BEFORE = Pattern.compile("^[>*\"'\\s-]+(?=[A-Za-z])");

  private static final Pattern TYPE_ALONE = Pattern.compile(".*(?:ssh|ecdsa|sk)-[\\w@.-]+");
  private static final Pattern REST_OF_KEY = Pattern.compile("[A-Za-z0-9+/]+=*(?:\\s|$)");
  private static final Pattern KEY = Pattern.compile("AAAA[A-Za-z0-9+/]{12}");

  private static final Pattern PUTTYS =
      Pattern.compile("-+ ?(BEGIN|END) SSH2 PUBLIC KEY ?-+", Pattern.CASE_INSENSITIVE);

  private static final Pattern COMMENT =
      Pattern.compile("(?i)comment:\\s*\"?(.*?)\"?", Pattern.DOTALL);

  private final String source;
  private final String text;
  private final List<String> lines;
  private final List<LoginKey> keys = new ArrayList<>();
  private final List<Problem> leftOut = new ArrayList<>();
  private int next;

  LoginKeyText(String source, String text) {
    this.source = source;
    this.text = text;
    this.lines = text.lines().map(String::strip).toList();
    while (next < lines.size()) {
      int number = next + 1;
      String line = lines.get(next++);
      if (TYPE_ALONE.matcher(line).matches() && isNext(KEY)) {
        line += " " + lines.get(next++);
      }
      if (!line.startsWith("#")) {
        add(source + ":" + number, line);
      }
    }
  }

  /** Returns the keys with which somebody can log in. */
  List<LoginKey> keys() {
    return keys;
  }

  /** Returns the keys that sshd would ignore, each with the reason. */
  List<Problem> leftOut() {
    return leftOut;
  }

  /** Returns the reason why nobody can log in with the keys in this text. */
  Problem withoutAny() {
    if (!keys.isEmpty()) {
      return new Problem(
          source + ": allows no login: each key is restricted to one command (command=…)",
          "add one without it: `up` logs in with it");
    }
    String remedy = "name a file such as ~/.ssh/id_ed25519.pub";
    if (text.contains("PuTTY-User-Key-File")) {
      remedy = "load it in PuTTYgen, and save what its upper field shows into a file of its own";
    } else if (text.contains("PRIVATE KEY")) {
      remedy = "name the file beside it that ends with .pub: the private one stays here";
    } else if (text.contains("PUBLIC KEY")) {
      remedy = "convert it: ssh-keygen -i -m PKCS8 -f FILE";
    }
    return new Problem(source + " has no public ssh key", remedy);
  }

  private void add(String place, String line) {
    Optional<LoginKey> found =
        PUTTYS.matcher(line).matches()
            ? Optional.of(ofPutty())
            : LoginKey.read(BEFORE.matcher(line).replaceFirst("")).map(this::whole);
    if (found.isPresent()) {
      Optional<Problem> problem = found.get().problem(place);
      problem.ifPresentOrElse(leftOut::add, () -> keys.add(found.get()));
    } else if (KEY.matcher(line).find()) {
      leftOut.add(
          new Problem(
              place + " has a key, but not as ssh writes it",
              "copy the line again from the .pub file: its type, the key, a name"));
    }
  }

  /** Adds the following lines to a key that was broken into several. */
  private LoginKey whole(LoginKey begun) {
    LoginKey key = begun;
    while (key.isCut()
        && key.comment().isEmpty()
        && !key.encoded().endsWith("=")
        && isNext(REST_OF_KEY)
        && LoginKey.read(lines.get(next)).isEmpty()) {
      String encoded = key.encoded() + lines.get(next++);
      key = LoginKey.read(key.options() + key.type() + " " + encoded).orElseThrow();
    }
    return key;
  }

  private boolean isNext(Pattern beginning) {
    return next < lines.size() && beginning.matcher(lines.get(next)).lookingAt();
  }

  /**
   * Reads a key in PuTTYgen's format up to its last line: first the headers, which continue after a
   * backslash, then the key.
   */
  private LoginKey ofPutty() {
    StringBuilder encoded = new StringBuilder();
    String comment = "";
    while (next < lines.size() && !PUTTYS.matcher(lines.get(next)).matches()) {
      String line = lines.get(next++);
      while (line.endsWith("\\") && next < lines.size()) {
        line = line.substring(0, line.length() - 1) + lines.get(next++);
      }
      Matcher named = COMMENT.matcher(line);
      if (named.matches()) {
        comment = named.group(1);
      } else if (!line.contains(":")) {
        encoded.append(line);
      }
    }
    next++;
    return new LoginKey("", LoginKey.typeOf(encoded.toString()), encoded.toString(), comment);
  }
}
