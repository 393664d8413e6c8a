package io.github.etcdbootstrap.core.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads small text files whatever program saved them. Understands the encodings and line ends of
 * Windows, and replaces the quotes, dashes and spaces that word processors, web pages and chats use
 * instead of the plain characters.
 */
public final class SavedText {
  /**
   * Java's replacement character. It stands for bytes that are not text; a value that contains it
   * is reported as {@link #NOT_UTF_8}.
   */
  public static final char UNDECODABLE = '\ufffd';

  /** The byte order mark, which Windows programs write at the start of a text. */
  public static final String BYTE_ORDER_MARK = "\ufeff";

  public static final String NOT_UTF_8 = "is not UTF-8 text";
  public static final String SAVE_AS_UTF_8 = "save it as UTF-8";

  /** Other kinds of files that are saved by mistake, with the text they start with. */
  private static final Map<String, String> OTHER_KINDS =
      Map.of(
          "<!doctype", "a web page",
          "<html", "a web page",
          "{\\rtf", "a formatted document",
          "pk\3\4", "an office program's own file",
          // The same before 2007, as phpIPAM still exports it: D0 CF 11 E0 is not UTF-8.
          "\ufffd\ufffd\21", "an office program's own file");

  private static final int LONGEST_BEGINNING = 100;

  private static final Pattern LINE_END = Pattern.compile("\r\n?");

  /** The lines around code in Markdown, which get copied along with it. */
  private static final Pattern FENCE = Pattern.compile("(?m)^[ \t]*```.*$");

  /**
   * The distance between the full-width characters of Chinese and Japanese keyboards and the plain
   * ones.
   */
  private static final int FULL_WIDTH = 0xfee0;

  /** A full-width colon after a key. It includes the space that YAML needs after a colon. */
  private static final Pattern WIDE_COLON =
      Pattern.compile("(?m)((?:^|[{,\uff0c])[^\uff1a:{,\uff0c\n]*)\uff1a(?=[^\\s\\p{Z}\uff1a])");

  private SavedText() {}

  /**
   * Reads a file that its owner saved.
   *
   * @param source the file's name, for messages
   * @throws BadInput if it is another kind of file
   */
  public static String of(String source, byte[] bytes) {
    String text = decoded(source, bytes);
    if (isPlain(text)) {
      return text;
    }
    String spaced = WIDE_COLON.matcher(text).replaceAll("$1: ");
    StringBuilder plain = new StringBuilder(spaced.length());
    for (int i = 0; i < spaced.length(); i++) {
      char c = plain(spaced.charAt(i));
      if (c != 0 || spaced.charAt(i) == 0) {
        plain.append(c);
      }
    }
    return FENCE.matcher(LINE_END.matcher(plain).replaceAll("\n")).replaceAll("");
  }

  /** Returns true for ASCII that none of the slow rules would change, as almost every file is. */
  private static boolean isPlain(String text) {
    return StandardCharsets.US_ASCII.newEncoder().canEncode(text)
        && !text.contains("\r")
        && !text.contains("```");
  }

  /** Reads a text that was typed or pasted as the value of an option. */
  public static String of(String option, String typed) {
    return of(option, typed.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads a secret, in which every character counts. Only the encoding, the byte order mark and the
   * line ends are adapted.
   *
   * @throws BadInput if it is another kind of file
   */
  public static String secret(String source, byte[] bytes) {
    return LINE_END.matcher(decoded(source, bytes)).replaceAll("\n");
  }

  private static String decoded(String source, byte[] bytes) {
    String text = new String(bytes, encoding(bytes));
    String unmarked =
        text.startsWith(BYTE_ORDER_MARK) ? text.substring(BYTE_ORDER_MARK.length()) : text;
    refuseOtherKinds(source, unmarked);
    return unmarked;
  }

  /**
   * Checks the encoding of a file that is passed on to etcd unchanged.
   *
   * @param source the file's name, for messages
   * @param expected a part of every such file. Random bytes can begin like UTF-16, but lack it
   * @throws BadInput if the file is UTF-16, which etcd cannot read
   */
  public static void requireNotUtf16(String source, byte[] bytes, String expected) {
    Charset encoding = encoding(bytes);
    if (!encoding.equals(StandardCharsets.UTF_8)
        && new String(bytes, encoding).contains(expected)) {
      throw new BadInput(
          source + " is UTF-16 text, expected UTF-8",
          "save it as UTF-8 (in PowerShell: Set-Content -Encoding ascii)");
    }
  }

  /**
   * Detects the encoding from the byte order mark, or from the zero byte next to a plain first
   * letter (YAML 1.2, 5.2).
   */
  private static Charset encoding(byte[] bytes) {
    int first = bytes.length < 2 ? 1 : bytes[0] & 0xff;
    int second = bytes.length < 2 ? 1 : bytes[1] & 0xff;
    if (first == 0xff && second == 0xfe || first != 0 && second == 0) {
      return StandardCharsets.UTF_16LE;
    } else if (first == 0xfe && second == 0xff || first == 0 && second != 0) {
      return StandardCharsets.UTF_16BE;
    }
    return StandardCharsets.UTF_8;
  }

  private static void refuseOtherKinds(String source, String text) {
    String beginning =
        text.substring(0, Math.min(text.length(), LONGEST_BEGINNING))
            .stripLeading()
            .toLowerCase(Locale.ROOT);
    OTHER_KINDS.forEach(
        (begin, kind) -> {
          if (beginning.startsWith(begin)) {
            throw new BadInput(
                source + " is " + kind + ", expected plain text",
                "save it as plain text, or as CSV if it is a table");
          }
        });
  }

  /** Returns the plain character that is meant; 0 for an invisible one. */
  private static char plain(char c) {
    if (c < 0x80) {
      return c;
    } else if (c > FULL_WIDTH + ' ' && c <= FULL_WIDTH + '~') {
      return (char) (c - FULL_WIDTH);
    } else if (c == '\u3002' || c == '\uff61') {
      // These count as dots in host names: RFC 3490, 3.1.
      return '.';
    } else if ("\u2018\u2019\u201a\u201b".indexOf(c) >= 0) {
      return '\'';
    } else if ("\u201c\u201d\u201e\u201f".indexOf(c) >= 0) {
      return '"';
    } else if ("\u2010\u2011\u2012\u2013\u2014\u2212".indexOf(c) >= 0) {
      return '-';
    }
    return switch (Character.getType(c)) {
      case Character.SPACE_SEPARATOR -> ' ';
      case Character.FORMAT -> 0;
      default -> c;
    };
  }
}
