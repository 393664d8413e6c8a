package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adds the way over ssh to a remedy that was made for a reader on a Pi.
 *
 * @param ssh returns the way to root's shell on a member, or on the Pi that has the problem
 */
record RelayedRemedy(Function<Optional<String>, String> ssh) {
  Remedy of(Remedy there) {
    return Remedy.join("\n", there.lines().stream().map(this::line).toList());
  }

  /**
   * A line for the Pi's shell stays as it is, and ends with the way to get there. One that changes
   * the Pi's copy of the seed is typed where the seed is.
   */
  private Remedy line(Remedy line) {
    boolean needsShell =
        line.commands().stream()
            .anyMatch(
                one -> one.isForOwnShell() && !one.line().contains(Layout.PRIVATE_SEED.value()));
    if (!needsShell) {
      return line.withCommands(this::overSsh);
    }
    // A login shell makes sure that root's own settings apply.
    String login =
        ssh.apply(Optional.empty())
            .replaceFirst("^ssh (?:-t )?(\\S+) (\\S+)$", "ssh -t $1 $2 sh -l");
    return Remedy.of(RemedyPrinter.PLAIN.text(line) + "   # there: " + login);
  }

  private Remedy overSsh(Command command) {
    boolean isForShell = command.kind() == Command.Kind.SHELL;
    Place place = isForShell ? command.place() : Place.over(ssh.apply(command.place().member()));
    return Remedy.command(command.kind(), command.line(), place);
  }
}
