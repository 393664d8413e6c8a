package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of `seed/volume-store`: restic's variables, as its users write them for a shell. The
 * place may also stand alone in a line. Nothing is expanded, and only enclosing quotes are removed.
 * Lines may be secret, so no message shows them.
 *
 * @param variables all other variables, in the order of the file
 * @param ignored the names of variables that each Pi sets itself
 */
record StoreFile(String place, Map<String, String> variables, List<String> ignored) {
  static final String EXAMPLE = "such as rest:http://192.168.7.5:8000/pis or /mnt/nas";

  private static final String REPOSITORY = "RESTIC_REPOSITORY";

  private static final Pattern VARIABLE =
      Pattern.compile("(?i)(?:(?:export|set|declare -x)\\s+|\\$env:)?([a-z]\\w*)\\s*=(.*)");

  /** Comments, and lines that only tell a shell to export variables. */
  private static final Pattern NO_VALUE =
      Pattern.compile("(set\\s+[-+][\\w -]+|export(\\s+\\w+)+)?\\s*(#.*)?");

  private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1;?(?:\\s+#.*)?");

  private static final Pattern IGNORED =
      Pattern.compile(
          "RESTIC_(PASSWORD(_FILE|_COMMAND)?|REPOSITORY_FILE|FROM_\\w+|CACHE_DIR|KEY_HINT|HOST)");

  private static final Pattern URL = Pattern.compile("(sftp|rest|s3|b2|azure|gs|swift|rclone):.+");

  /** Servers on the Pi itself, and rclone's ways to name a folder there. */
  private static final Pattern ON_THE_PI =
      Pattern.compile(
          "(?i)(sftp|rest|s3):((https?:)?//)?([^/]*@)?"
              + "(localhost[\\w.]*|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[::1?])([:/].*)?"
              + "|rclone:([^:]*|:local[:,].*)");

  /**
   * Parses the file.
   *
   * @throws BadInput if it has another form, or names no place that can be used
   */
  static StoreFile read(String name, byte[] bytes) {
    List<String> lines = SavedText.of(name, bytes).lines().map(String::strip).toList();
    List<Problem> problems = new ArrayList<>();
    Map<String, String> variables = new LinkedHashMap<>();
    for (int index = 0; index < lines.size(); index++) {
      String where = name + ":" + (index + 1) + ": ";
      if (!NO_VALUE.matcher(lines.get(index)).matches()) {
        add(lines.get(index), variables)
            .map(problem -> new Problem(where + problem.cause(), problem.remedy()))
            .ifPresent(problems::add);
      }
    }
    if (!variables.containsKey(REPOSITORY)) {
      problems.add(
          new Problem(name + " names no place", "write restic's name of the place, " + EXAMPLE));
    }
    BadInput.throwIfAny(problems);
    String place = variables.remove(REPOSITORY);
    List<String> ignored = variables.keySet().stream().filter(IGNORED.asMatchPredicate()).toList();
    variables.keySet().removeAll(ignored);
    return new StoreFile(place, variables, ignored);
  }

  /** Adds the variable in a line, or returns what is wrong with the line. */
  private static Optional<Problem> add(String line, Map<String, String> variables) {
    Matcher variable = VARIABLE.matcher(line);
    boolean isVariable = variable.matches();
    String key = isVariable ? variable.group(1).toUpperCase(Locale.ROOT) : REPOSITORY;
    String value = value(isVariable ? variable.group(2) : line);
    if (value.indexOf(SavedText.UNDECODABLE) >= 0) {
      return Optional.of(new Problem("this line " + SavedText.NOT_UTF_8, SavedText.SAVE_AS_UTF_8));
    } else if (!key.equals(REPOSITORY)) {
      variables.put(key, value);
      return Optional.empty();
    }
    String place = value.replaceFirst("^local:", "");
    String earlier = variables.putIfAbsent(REPOSITORY, place);
    if (earlier == null || earlier.equals(place)) {
      return problemOf(place);
    }
    return Optional.of(
        isVariable
            ? new Problem("this line names a second place", "keep only one of them")
            : new Problem("this line is not a variable", "write it like AWS_ACCESS_KEY_ID=x"));
  }

  private static String value(String text) {
    Matcher quoted = QUOTED.matcher(text.strip());
    return quoted.matches() ? quoted.group(2) : text.replaceFirst("\\s+#.*", "").strip();
  }

  /** Checks the form of a place. Only a Pi can tell whether a folder is on its card. */
  private static Optional<Problem> problemOf(String place) {
    if (ON_THE_PI.matcher(place).matches()) {
      return Optional.of(
          new Problem(
              "the place is on each Pi itself, and would be lost with its card",
              "name another machine, or a mounted disk, " + EXAMPLE));
    } else if (place.matches("(?i)(\\\\\\\\|//|smb:|cifs:|nfs:|afp:|[a-z]:[\\\\/]).*")) {
      return Optional.of(
          new Problem(
              "the place is a share or drive, which restic cannot open by this name",
              "mount it on each Pi, and name the folder, such as /mnt/nas"));
    } else if (place.matches("(?i)https?://.*")) {
      return Optional.of(
          new Problem(
              "the URL does not say which kind of server it is",
              "write rest: or s3: in front of it"));
    } else if (place.startsWith("/") || URL.matcher(place).matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "the place is neither a URL of restic nor an absolute path",
            "write it in full, without ~ or $, " + EXAMPLE));
  }
}
