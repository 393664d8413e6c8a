package io.github.etcdbootstrap.core.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The size of a terminal, and how text is wrapped on it. */
public record Terminal(int columns, int rows) {
  public static final Terminal USUAL = new Terminal(80, 24);

  private static final Pattern ESCAPE = Pattern.compile("\u001b\\[[?\\d;]*[A-Za-z]");

  /** A word with the spaces before it. Spaces within a pair of single quotes belong to the word. */
  private static final Pattern WORD = Pattern.compile("( *)('[^']*'[^ ]*|[^ ]+)");

  /** Splits a line between words. Only a word that is longer than a row is split itself. */
  public List<String> split(String line) {
    List<String> all = new ArrayList<>();
    StringBuilder row = new StringBuilder();
    for (Matcher word = WORD.matcher(line); word.find(); ) {
      boolean fits = width(row + word.group()) <= columns;
      if (!fits && width(word.group(2)) <= columns && !row.isEmpty()) {
        all.add(row.toString());
        row = new StringBuilder(word.group(2));
      } else {
        row.append(word.group());
      }
      while (width(row) > columns) {
        int end = columns + row.length() - width(row);
        all.add(row.substring(0, end));
        row.delete(0, end);
      }
    }
    all.add(row.toString());
    return all;
  }

  /**
   * Adds spaces, so that the terminal wraps each line between words. A line break would do that
   * too, but a command with one could not be copied.
   */
  public String wrap(String text) {
    return Stream.of(text.split("\n", -1))
        .map(line -> width(line) <= columns ? line : padded(line))
        .collect(Collectors.joining("\n"));
  }

  private String padded(String line) {
    StringBuilder text = new StringBuilder();
    int column = 0;
    for (Matcher word = WORD.matcher(line); word.find(); ) {
      int spaces = word.group(1).length();
      int length = width(word.group(2));
      int start = (column + spaces) % columns;
      if (length <= columns && start + length > columns) {
        spaces += columns - start;
      }
      text.append(" ".repeat(spaces)).append(word.group(2));
      column += spaces + length;
    }
    return text.toString();
  }

  /** Returns the columns that a text takes. Its colours take none. */
  public static int width(CharSequence text) {
    return ESCAPE.matcher(text).replaceAll("").length();
  }
}
