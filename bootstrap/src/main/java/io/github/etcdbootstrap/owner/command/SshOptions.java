package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains options of ssh that were typed for `up`, which leaves them to ssh's configuration. */
public final class SshOptions {
  static final Set<String> KEY = Set.of("-i", "--ssh-key", "--identity-file");
  private static final Set<String> JUMP = Set.of("-J");
  private static final Set<String> ANY = Set.of("-o");

  private SshOptions() {}

  /** Returns the remedy for the options of ssh in this line; empty if there are none. */
  public static Optional<BadInput> explain(ForeignLine typed) {
    List<String> settings =
        Stream.of(
                keys(typed)
                    .map(file -> "IdentityFile " + (file.contains(" ") ? '"' + file + '"' : file)),
                typed.values(JUMP).map("ProxyJump "::concat),
                typed.values(ANY).map(text -> text.replaceFirst("^(\\w+)=", "$1 ")))
            .flatMap(lines -> lines)
            .toList();
    if (settings.isEmpty()) {
      return Optional.empty();
    }
    String hosts = typed.hosts().stream().map(Destination::host).collect(Collectors.joining(" "));
    String lines =
        settings.stream().map(line -> Shell.quote("  " + line)).collect(Collectors.joining(" "));
    // The settings must never apply to the owner's other hosts. The empty line ends the file's last
    // one.
    String remedy =
        hosts.isEmpty()
            ? "leave it out, and write into ~/.ssh/config, below a line `Host` with the addresses of the Pis: "
                + String.join("; ", settings)
            : "leave it out, and first run: printf '%%s\\n' '' %s %s >>~/.ssh/config"
                .formatted(Shell.quote("Host " + hosts), lines);
    return Optional.of(
        new BadInput(
            "`up` does not take ssh's options: ssh reads them from ~/.ssh/config", remedy));
  }

  /** Returns the command that gives the named key to the ssh agent; empty if none is named. */
  static Optional<String> keyCommand(ForeignLine typed) {
    return keys(typed)
        .findFirst()
        .map(file -> "ssh-add " + (file.matches("~[\\w/.-]*") ? file : Shell.quote(file)));
  }

  /** ssh reads a relative path from the folder in which it is started. */
  private static Stream<String> keys(ForeignLine typed) {
    return typed.values(KEY).map(file -> file.startsWith("~") ? file : Program.absolute(file));
  }
}
