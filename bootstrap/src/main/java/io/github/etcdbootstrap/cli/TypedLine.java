package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command line that is being corrected.
 *
 * @param words the command with its own arguments
 * @param common the options that every command takes, wherever they were typed
 */
record TypedLine(List<String> words, List<String> common) {
  private static final Set<String> COMMON_WITH_VALUE = Set.of(CommonOptions.SEED, "--color");
  private static final int LONGEST_WORD = 300;

  static TypedLine of(List<String> arguments) {
    List<String> words = new ArrayList<>();
    List<String> common = new ArrayList<>();
    String previous = "";
    for (String word : arguments) {
      boolean isCommon =
          COMMON_WITH_VALUE.contains(nameOf(word))
              || COMMON_WITH_VALUE.contains(previous) && !isOption(word)
              || word.equals("--verbose");
      (isCommon ? common : words).add(word);
      previous = word;
    }
    return new TypedLine(words, common);
  }

  static boolean isOption(String word) {
    return word.startsWith("-");
  }

  /** Returns an option without the value that is in the same word. */
  static String nameOf(String option) {
    return option.split("=", 2)[0];
  }

  List<String> arguments() {
    return Stream.concat(words.stream(), common.stream()).toList();
  }

  /** Returns the line with other words in place of those from one index up to another. */
  TypedLine replace(int from, int to, List<String> others) {
    List<String> changed = new ArrayList<>(words);
    changed.subList(from, to).clear();
    changed.addAll(from, others);
    changed.addAll(common);
    return of(changed);
  }

  /** Returns another command with the same common options. */
  TypedLine with(List<String> others) {
    return replace(0, words.size(), others);
  }

  /** Returns the line as it is typed in a shell, without secrets. */
  Remedy text() {
    String line =
        arguments().stream()
            .map(word -> Shell.quote(SafeText.text(SecretOptions.hide(word), LONGEST_WORD)))
            .collect(Collectors.joining(" "));
    return Remedy.program(line);
  }
}
