package io.github.etcdbootstrap.owner.up.settings;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the paths that settings and scripts name. */
final class NamedPaths {
  /** A path as a word; and one with spaces, in quotes or as a whole value. */
  private static final List<Pattern> PATHS =
      Stream.of(
              "(?<![\\p{L}\\p{N}_./$}*)])(/[\\p{L}\\p{N}_.][\\p{L}\\p{N}_.@+~/-]*)",
              "[\"'=](/[^\"'$\\n]* [^\"'$\\n]*)[\"']",
              "(?m)(?:=|: +)(/[^\"'$\\r\\n]* [^\"'$\\r\\n]*?)[ \\t\\r]*$")
          .map(Pattern::compile)
          .toList();

  /** A program writes these, and does without them at its start. */
  private static final Pattern OUTPUT =
      Pattern.compile(".*(\\.(log|pid|lock|sock|socket)|/logs?(/.*)?)");

  private NamedPaths() {}

  static String withoutComments(String text) {
    return text.replaceAll("(?m)(^|[ \\t])#.*", "");
  }

  static boolean isOutput(String path) {
    return OUTPUT.matcher(path).matches();
  }

  /** Returns what looks like a full path in a text. Some of them may not exist. */
  static List<String> in(String text) {
    String code = withoutComments(text);
    return PATHS.stream()
        .flatMap(pattern -> pattern.matcher(code).results())
        .map(found -> new FileTree().real(found.group(1)))
        .filter(PathRules::isStorable)
        .map(path -> isOutput(path) ? FileTree.parent(path) : path)
        .filter(path -> !path.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns true for a folder that holds the settings or the code of one program. */
  static boolean isOfOneProgram(String folder) {
    return folder.matches("/(etc|opt|usr/local/(etc|lib|libexec|share))/.+")
        && !folder.matches("/etc/(init\\.d|conf\\.d|profile\\.d|rancher|ssl(/certs)?|apk)");
  }
}
