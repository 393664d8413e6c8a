package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.member.command.MemberCommand;
import io.github.etcdbootstrap.owner.bake.BakeRequest;
import io.github.etcdbootstrap.owner.bake.ImageSession;
import io.github.etcdbootstrap.owner.bake.ImageWarnings;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "bake",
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
      description = "The root of a machine with Alpine (installed in the mode sys), mounted here.")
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

  @Override
  public Integer call() {
    BakeRequest request = new BakeRequest(root, name, seedPlace);
    try (Console console = new Console(options.colors())) {
      ImageSession session = ImageSession.open(request, options.seed, sessions, console);
      String result = session.run();
      ImageWarnings.of(session).forEach(console::warning);
      console.result(result);
      return ExitCode.OK;
    }
  }
}
