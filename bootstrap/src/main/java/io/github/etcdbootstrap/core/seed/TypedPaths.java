package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes sure that a path means what was typed. Java decodes names by the locale, and silently uses
 * another folder if that fails: without a locale `Música` becomes `M??sica`.
 */
public final class TypedPaths {
  private static final char UNDECODABLE = '\ufffd';
  private static final Pattern BELOW_HOME = Pattern.compile("(?s)(--[a-z0-9-]+=)?~(/.*)");

  private TypedPaths() {}

  /** Reports a working folder, home folder or argument that Java could not decode. */
  public static Optional<BadInput> unreadable(String... arguments) {
    Stream<String> folders =
        Stream.of(
            System.getProperty("user.dir"),
            System.getenv("HOME"),
            System.getenv(SeedPlaces.VARIABLE));
    return Stream.concat(folders.filter(Objects::nonNull), Stream.of(arguments))
        .filter(name -> name.indexOf(UNDECODABLE) >= 0)
        .findFirst()
        .map(TypedPaths::problem);
  }

  /** Explains the failure with a name that was found on the way; any other is returned as it is. */
  public static Exception explained(Exception failure) {
    return failure instanceof InvalidPathException path
            && path.getInput().chars().anyMatch(c -> c > 127)
        ? problem(path.getInput())
        : failure;
  }

  private static BadInput problem(String name) {
    String shown = SafeText.uri(name.replace(UNDECODABLE, '?'));
    return "UTF-8".equals(System.getProperty("sun.jnu.encoding"))
        ? new BadInput(
            shown + " has characters that are not UTF-8",
            "rename it, or run this with the locale in which it was named")
        : new BadInput(
            shown + " has characters that Java cannot read in this locale",
            "run the same command with LC_ALL=C.UTF-8 before it");
  }

  /**
   * Expands `~/`, which the shell leaves as it is after `--option=` and in quotes. A folder that is
   * really called `~` comes first.
   */
  public static String[] withHome(String... arguments) {
    String home = System.getenv("HOME");
    return home == null || Files.isDirectory(Path.of("~"))
        ? arguments
        : Stream.of(arguments).map(word -> expand(word, home)).toArray(String[]::new);
  }

  static String expand(String word, String home) {
    Matcher path = BELOW_HOME.matcher(word);
    return path.matches() ? Objects.toString(path.group(1), "") + home + path.group(2) : word;
  }
}
