package io.github.etcdbootstrap.core.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks around for what was meant by a typed path that does not exist. */
public final class MissingFile {
  private static final Pattern URL =
      Pattern.compile("(?is)(https?|ftp)://.*|(www\\.|git(hub|lab)\\.com/).*");
  private static final Pattern REMOTE =
      Pattern.compile("(?s)[a-z0-9+]{2,}://.*|[\\w.@-]{2,}:[/~].*");
  private static final Pattern WINDOWS = Pattern.compile("(?s)([A-Za-z]):[\\\\/](.*)");
  private static final Pattern CONTENT =
      Pattern.compile("(?s)(ssh|ecdsa|sk)-[\\w@.-]+ AAAA.*|-----BEGIN .*");

  private MissingFile() {}

  /**
   * Returns what the text is instead of a path, or which file has a similar name.
   *
   * @param option the option that names the path, with a space; or an empty text
   * @param list returns the names in a folder
   */
  public static Optional<Problem> explain(
      String option, String typed, Function<String, List<String>> list) {
    String name = option + SafeText.uri(typed);
    Matcher windows = WINDOWS.matcher(typed);
    if (URL.matcher(typed).matches()) {
      // The URL may be a secret, such as that of a webhook.
      return Optional.of(
          new Problem(
              option
                  + typed.replaceFirst("(?s)^(\\w+://)?(?:[^/]*@)?([\\w.:-]*).*", "$1$2/…")
                  + " is a web address, not a file",
              option.startsWith("--alert")
                  ? "write it into a file and pass that, or type it at the question of --alert"
                  : "save it as a new file first (curl -fL -o FILE URL), look at it, and pass that file"));
    } else if (CONTENT.matcher(typed).matches()) {
      return Optional.of(
          new Problem(
              option + "needs the name of a file, but got the key itself",
              "save it as a new file, and pass that"));
    } else if (windows.matches()) {
      String mounted =
          "/mnt/%s/%s"
              .formatted(
                  windows.group(1).toLowerCase(Locale.ROOT), windows.group(2).replace('\\', '/'));
      return Optional.of(
          new Problem(
              name + " is a Windows path",
              "in WSL write " + Shell.quote(SafeText.text(mounted, 300))));
    } else if (REMOTE.matcher(typed).matches()) {
      return Optional.of(
          new Problem(
              name + " is a URL or a path on another machine",
              "copy it to this machine, and pass its path here"));
    }
    String folder = typed.substring(0, typed.lastIndexOf('/') + 1);
    String wanted = typed.substring(folder.length());
    return Parse.of(list, folder.isEmpty() ? "." : folder).orElse(List.of()).stream()
        .filter(other -> !wanted.isEmpty() && !other.equals(wanted))
        .filter(other -> isSimilar(wanted.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT)))
        // Of a pair of keys, the public one is meant.
        .max(Comparator.comparing(other -> other.contains(".pub")))
        .map(
            other ->
                new Problem(
                    "%s does not exist, but %s does".formatted(name, SafeText.text(other)),
                    "if you mean that, pass " + Shell.quote(SafeText.text(folder + other, 300))));
  }

  /**
   * Returns whether a name only has another ending, the number of a download, or a typing error.
   */
  private static boolean isSimilar(String wanted, String name) {
    return name.startsWith(wanted + ".")
        || name.replaceFirst(" ?\\(\\d+\\)", "").equals(wanted)
        || NearestWord.typo(wanted, List.of(name)).isPresent();
  }
}
