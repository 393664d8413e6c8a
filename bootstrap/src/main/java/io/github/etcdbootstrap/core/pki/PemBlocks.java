package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.util.io.pem.PemHeader;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * Reads the blocks of a PEM file by the rules of Go's encoding/pem. Go silently skips a block that
 * it cannot read, so etcd would trust only part of a file. Here every such block is an error that
 * names its line.
 */
final class PemBlocks {
  private static final String COPY = "copy the file again from where it was made";
  private static final String COPY_THE_FILE =
      "copy the file itself again (with a USB stick or scp), not text from a window";

  private static final Pattern MARKER = Pattern.compile("-----(BEGIN|END) ([^-]+)-----[ \t]*");

  /** A marker that some program has damaged by changing its dashes or spaces. */
  private static final Pattern DAMAGED_MARKER =
      Pattern.compile(
          "[\\p{Pd}\u2212](BEGIN|END)[^\\p{L}][^\\p{Pd}\u2212]*(CERTIFICATE|KEY|PARAMETERS)");

  private static final Pattern NOT_BASE64 = Pattern.compile("[^A-Za-z0-9+/= \t\r]");

  private static final int LONGEST_CACHED = 8192;
  private static final int MOST_CACHED = 256;

  /**
   * The blocks of short texts that were read without an error. A run reads most files many times.
   */
  private static final Map<String, List<PemObject>> READ = new ConcurrentHashMap<>();

  private final PemFile file;
  private final String[] lines;

  /** The number of the line that was read last, counted from 1. */
  private int line;

  private PemBlocks(PemFile file) {
    this.file = file;
    this.lines = file.content().text().replace("\r\n", "\n").split("\n", -1);
  }

  /**
   * Returns all blocks, perhaps none.
   *
   * @throws BadInput for the first line that etcd would misread
   */
  static List<PemObject> read(PemFile file) {
    SavedText.requireNotUtf16(file.name(), file.content().bytes(), "BEGIN");
    String text = file.content().text();
    if (READ.size() >= MOST_CACHED) {
      READ.clear();
    }
    return text.length() > LONGEST_CACHED
        ? parse(file)
        : READ.computeIfAbsent(text, any -> parse(file));
  }

  private static List<PemObject> parse(PemFile file) {
    PemBlocks text = new PemBlocks(file);
    List<PemObject> blocks = new ArrayList<>();
    while (text.line < text.lines.length) {
      Matcher marker = text.next("");
      if (marker.matches()) {
        blocks.add(text.block(marker.group(2)));
      }
    }
    return List.copyOf(blocks);
  }

  /** Reads the next line. Only a block of the type {@code open} may end in it. */
  private Matcher next(String open) {
    String text = lines[line++];
    Matcher marker = MARKER.matcher(text);
    if (!marker.matches()) {
      if (DAMAGED_MARKER.matcher(text).find()) {
        throw damagedMarker(text);
      }
    } else if (marker.group(1).equals("END") && !marker.group(2).equals(open)) {
      throw fault(line, "ends a block that does not begin", COPY);
    }
    return marker;
  }

  /** Reads the block that began in the current line. */
  private PemObject block(String type) {
    int begin = line;
    List<PemHeader> headers = new ArrayList<>();
    StringBuilder body = new StringBuilder();
    while (line < lines.length) {
      Matcher marker = next(type);
      if (!marker.matches()) {
        String text = lines[line - 1];
        if (body.isEmpty() && text.contains(":")) {
          headers.add(new PemHeader(text, ""));
        } else {
          body.append(base64(text));
        }
      } else if (marker.group(1).equals("END")) {
        return new PemObject(type, headers, decoded(begin, body.toString()));
      } else {
        break;
      }
    }
    throw fault(begin, "begins a block that is cut short: its -----END is missing", COPY);
  }

  private String base64(String text) {
    Matcher invalid = NOT_BASE64.matcher(text);
    if (invalid.find()) {
      int found = text.codePointAt(invalid.start());
      String what = "has U+%04X (%s) in a block".formatted(found, Character.getName(found));
      throw fault(line, what, COPY);
    }
    return text.replaceAll("[ \t\r]", "");
  }

  private byte[] decoded(int begin, String body) {
    try {
      if (body.length() % 4 == 0) {
        return Base64.getDecoder().decode(body);
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like a block that is too short.
    }
    throw fault(begin, "begins a block that is damaged: characters are missing", COPY);
  }

  /** Returns the error for a damaged marker. It never quotes the line, which may hold a key. */
  private BadInput damagedMarker(String text) {
    if (text.startsWith(SavedText.BYTE_ORDER_MARK)) {
      return fault(
          line,
          "has a byte order mark before -----BEGIN, and etcd skips such a block",
          "save it as UTF-8 without that mark, or: sed -i '1s/^[^-]*//' "
              + Shell.quote(file.name()));
    } else if (text.contains("\\n")) {
      return fault(
          line,
          "has \\n as two characters in place of a line break",
          "put line breaks in: sed -i 's/\\\\n/\\n/g' " + Shell.quote(file.name()));
    } else if (text.contains("-----END ")
        && text.lastIndexOf("-----BEGIN ") > text.indexOf("-----END ")) {
      return fault(
          line,
          "ends one block and begins the next, and etcd skips both",
          "put a line break between them: sed -i 's/-----END [^-]*-----/&\\n/' "
              + Shell.quote(file.name()));
    } else if (text.contains("-----BEGIN ") || text.contains("-----END ")) {
      return fault(
          line,
          "has more than -----BEGIN … or -----END …----- in it, and etcd skips such a block",
          "remove what is before and after it; if the line breaks are lost, " + COPY_THE_FILE);
    }
    return fault(
        line,
        "has other dashes or spaces than -----BEGIN …-----, as chat and office programs make them",
        COPY_THE_FILE);
  }

  private BadInput fault(int at, String what, String remedy) {
    return new BadInput(file.name() + ":" + at + " " + what, remedy);
  }
}
