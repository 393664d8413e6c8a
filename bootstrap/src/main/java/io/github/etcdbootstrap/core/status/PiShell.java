package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.Optional;

/**
 * Spells commands that root has to run on one Pi.
 *
 * @param ssh the command that leads there, such as `ssh pi@192.168.7.11 doas`; empty if the reader
 *     is on that Pi
 */
public record PiShell(Optional<String> ssh) {
  public static final PiShell HERE = new PiShell(Optional.empty());

  public static PiShell over(String ssh) {
    return new PiShell(Optional.of(ssh));
  }

  /** Returns a line for the Pi's shell as the reader has to type it. */
  public String of(String line) {
    if (ssh.isEmpty()) {
      return line;
    } else if (line.matches("[\\w./ -]+")) {
      return ssh.get() + " " + line;
    }
    // doas and sudo would make only the first command of the line root.
    boolean isRoot = ssh.get().matches("ssh \\S+");
    return ssh.get() + " " + Shell.quote(isRoot ? line : "sh -c \"%s\"".formatted(escaped(line)));
  }

  private static String escaped(String line) {
    return line.replaceAll("[\"$`\\\\]", "\\\\$0");
  }

  /** Returns the command that runs this program there. The PATH of ssh may lack it. */
  public String program(String command) {
    return of((ssh.isEmpty() ? Layout.LAUNCHER.name() : Layout.LAUNCHER.value()) + " " + command);
  }
}
