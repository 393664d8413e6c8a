package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.ShellWord;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The shell scripts that `up` runs on a host. They are resources next to this class, and each
 * begins with a comment that says what it does.
 */
public enum HostScript {
  HOLD,
  ASK,
  LOOK,
  TRUST,
  ROTATE,
  LOCK,
  JAVA,
  INSTALL,
  CARD,
  GIVE,
  SHOW,
  TAKE,
  REMOVE,
  FORGET,
  RUN,
  BRING,
  KEYS,
  K3S,
  ADDRESS,
  REPORT,
  UPDATE,
  GATE,
  NODE;

  private static final String FOLDER = "/io/github/etcdbootstrap/owner/up/ssh/";

  /** Returns the script as one line, which any login shell can run. */
  public String line(List<String> arguments) {
    return "sh -c "
        + ShellWord.of(text())
        + arguments.stream().map(ShellWord::of).collect(Collectors.joining(" ", " up ", ""));
  }

  /** Returns the script without comments, since dropbear accepts at most 9,000 bytes. */
  private String text() {
    return Program.resource(FOLDER + name().toLowerCase(Locale.ROOT))
        .text()
        .lines()
        .filter(line -> !line.isBlank() && !line.stripLeading().startsWith("#"))
        .collect(Collectors.joining("\n"));
  }
}
