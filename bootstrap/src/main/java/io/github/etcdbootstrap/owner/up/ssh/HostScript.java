package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.ShellWord;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell scripts that `up` runs on a host. They are resources next to this class, and each
 * begins with a comment that says what it does. A line `# include NAME` stands for the function in
 * the file `lib/NAME`.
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
  K3S_FOLDER,
  ADDRESS,
  REPORT,
  UPDATE,
  GATE,
  NODE;

  private static final String FOLDER = "/io/github/etcdbootstrap/owner/up/ssh/";

  private static final String INCLUDE = "# include ";

  /** Returns the script as one line, which any login shell can run. */
  public String line(List<String> arguments) {
    return "sh -c "
        + ShellWord.of(text())
        + arguments.stream().map(ShellWord::of).collect(Collectors.joining(" ", " up ", ""));
  }

  /** Returns the script without comments, since dropbear accepts at most 9,000 bytes. */
  String text() {
    return lines(name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .filter(line -> !line.isBlank() && !line.stripLeading().startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> lines(String file) {
    return Program.resource(FOLDER + file)
        .text()
        .lines()
        .flatMap(
            line ->
                line.startsWith(INCLUDE)
                    ? lines("lib/" + line.substring(INCLUDE.length()))
                    : Stream.of(line));
  }
}
