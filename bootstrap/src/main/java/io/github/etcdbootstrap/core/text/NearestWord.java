package io.github.etcdbootstrap.core.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the word that a misspelt one was probably meant to be. */
public final class NearestWord {
  /** Longer words are not compared: they are not typing errors, and comparing them takes time. */
  private static final int LONGEST = 64;

  private NearestWord() {}

  /**
   * Returns the most similar word; empty if more than a third of the letters differ. Two swapped
   * letters count as one difference.
   */
  public static Optional<String> nearest(String word, Collection<String> known) {
    if (word.length() > LONGEST) {
      return Optional.empty();
    }
    String lower = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(candidate -> distance(lower, candidate) <= Math.max(1, candidate.length() / 3))
        .min(
            Comparator.comparingInt((String candidate) -> distance(lower, candidate))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Returns "did you mean …?" as the start of a remedy; empty if no known word is similar. */
  public static String hint(String word, Collection<String> known) {
    return nearest(word, known).map(near -> "did you mean `" + near + "`? ").orElse("");
  }

  /** Returns the known word that differs by a single letter, or by two swapped ones. */
  public static Optional<String> typo(String word, Collection<String> known) {
    return nearest(word, known)
        .filter(near -> distance(word.toLowerCase(Locale.ROOT), near) <= 1 && near.length() > 2);
  }

  /**
   * Returns how many letters have to be inserted, removed, replaced or swapped with their
   * neighbour.
   */
  static int distance(String one, String other) {
    int[][] d = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        d[i][j] = i == 0 || j == 0 ? i + j : cheapest(d, one, other, i, j);
      }
    }
    return d[one.length()][other.length()];
  }

  private static int cheapest(int[][] d, String one, String other, int i, int j) {
    boolean same = one.charAt(i - 1) == other.charAt(j - 1);
    int least = Math.min(d[i - 1][j - 1] + (same ? 0 : 1), 1 + Math.min(d[i - 1][j], d[i][j - 1]));
    boolean swapped =
        i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1);
    return swapped ? Math.min(least, d[i - 2][j - 2] + 1) : least;
  }
}
