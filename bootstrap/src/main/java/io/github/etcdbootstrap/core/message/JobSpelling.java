package io.github.etcdbootstrap.core.message;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command for each job that is also an option of `up`. Messages print the command, unless the
 * line has options that only `up` takes.
 */
public enum JobSpelling {
  SHUTDOWN("host shutdown", "--reboot (VALUE) --off", ""),
  REBOOT("host reboot", "--reboot(?: (VALUE))?", ""),
  UPDATE("host update", "--update(?: (VALUE))?", ""),
  REPLACE_CARD("host replace-card", "--replace (VALUE)", ""),
  REMOVE("host remove", "--remove (VALUE)", ""),
  DESTROY("cluster destroy", "--remove()", ""),
  DEFRAG("cluster defrag", "--defrag()", ""),
  RESTORE("cluster restore", "--restore(?: (VALUE))?", "|--gone VALUE|--etcd VALUE|CA|VALUE"),
  LOCK_OUT("cluster lock-out", "--stolen(?: (VALUE))?", "|CA|VALUE"),
  RESTORE_VOLUME("volume restore", "--restore-volume (VALUE)", "|--from VALUE");

  /** A shell word that is no option. */
  private static final String VALUE = "(?!-)(?:[^ '\\\\]|\\\\.|'[^']*')++";

  private static final String CA = "--(?:ca-dir|validity|passphrase-file) VALUE|--passphrase";

  private static final Pattern UP =
      Pattern.compile("((?:etcd-bootstrap )?)up((?: --seed %s)?)(.*)".formatted(VALUE));

  private final String command;
  private final Pattern line;

  /**
   * @param option matches the option of `up`, with a group for its value
   * @param others matches the further options of the command, each after a `|`
   */
  JobSpelling(String command, String option, String others) {
    String rest = "((?: (?:--yes|--plan|--wait VALUE%s))*)".formatted(others);
    this.command = command;
    this.line =
        Pattern.compile((rest + " " + option + rest).replace("CA", CA).replace("VALUE", VALUE));
  }

  /** Returns the command that does the same as this line of `up`. */
  public static String of(String line) {
    Matcher up = UP.matcher(line);
    return up.matches() ? up.group(1) + command(up.group(2), up.group(3)) : line;
  }

  private static String command(String seed, String options) {
    for (JobSpelling job : values()) {
      Matcher found = job.line.matcher(options);
      if (found.matches()) {
        String value = found.group(2) == null ? "" : (" " + found.group(2)).stripTrailing();
        return job.command + value + seed + found.group(1) + found.group(3);
      }
    }
    return "up" + seed + options;
  }
}
