package io.github.etcdbootstrap.core.text;

import java.util.List;
import java.util.regex.Pattern;

/** Quotes and splits words as a POSIX shell does. */
public final class Shell {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9@%+=:,./_-]+");
  private static final String PIECE = "'([^']*)'|\"([^\"]*)\"|\\\\(.)|([^\\s'\"\\\\])";
  private static final Pattern WORD = Pattern.compile("(?:" + PIECE + ")+");

  private Shell() {}

  /** Quotes a text so that a shell takes it as a single word. */
  public static String quote(String value) {
    return PLAIN.matcher(value).matches() ? value : "'" + value.replace("'", "'\\''") + "'";
  }

  /** Splits a command line into words, without expanding variables or patterns. */
  public static List<String> split(String line) {
    return WORD.matcher(line).results().map(word -> unquoted(word.group())).toList();
  }

  private static String unquoted(String word) {
    // Only one of the groups matches in each piece; the others add nothing.
    return Pattern.compile(PIECE, Pattern.DOTALL).matcher(word).replaceAll("$1$2$3$4");
  }
}
