package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.command.MemberCommand;
import io.github.etcdbootstrap.owner.bake.BakeRequest;
import io.github.etcdbootstrap.owner.bake.ImageSession;
import io.github.etcdbootstrap.owner.bake.ImageWarnings;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "bake",
    footer = "etcd-bootstrap bake --root /mnt/card --name x-k3s-m-1 --seed seed",
    header = "Prepare a mounted root that becomes a member at its first boot.",
    description = {
      "Prepare the mounted root of another machine, so that it becomes a member at its first"
          + " boot.",
      "With --name it is for that one member, with its certificates and its own seed. Otherwise it"
          + " is for any member, and finds the seed on a stick."
    })
public final class BakeCommand extends MemberCommand implements Callable<Integer> {
  @Option(
      names = "--root",
      required = true,
      paramLabel = "DIR",
      description =
          "Where the card's root file system is mounted. It needs Alpine, installed in sys mode.")
  private String root;

  @Option(names = "--name", paramLabel = "NAME", description = "The member that this card is for.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--seed-place",
      paramLabel = "PATH",
      description =
          "Without --name: where the seed will be on that machine (default: the setting in its"
              + " /etc/etcd-bootstrap.yml, otherwise "
              + BakeRequest.STICK
              + ").")
  private Optional<String> seedPlace = Optional.empty();

  @Spec private CommandSpec command;

  /** Returns this command with full paths, since sudo has a PATH of its own. */
  private String withSudo() {
    Stream<String> program =
        Stream.of(
            "sudo",
            System.getProperty("java.home") + "/bin/java",
            "-jar",
            Program.jarPath().value());
    return Stream.concat(
            program, command.root().commandLine().getParseResult().originalArgs().stream())
        .map(Shell::quote)
        .collect(Collectors.joining(" "));
  }

  @Override
  public Integer call() {
    if (!sessions.machine().root()) {
      throw new BadInput("`bake` needs root, to set the owners of the card's files", withSudo());
    }
    BakeRequest request = new BakeRequest(root, name, seedPlace);
    try (Console console = new Console(options)) {
      ImageSession session = ImageSession.open(request, options.seed, sessions, console);
      String result = session.run();
      ImageWarnings.of(session).forEach(console::warning);
      console.result(result);
      return ExitCode.OK;
    }
  }
}
