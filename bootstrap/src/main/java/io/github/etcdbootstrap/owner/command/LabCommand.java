package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.MessageStream;
import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.lab.Lab;
import io.github.etcdbootstrap.owner.lab.LabFolder;
import io.github.etcdbootstrap.owner.lab.LabView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

@Command(
    name = "lab",
    footer = "etcd-bootstrap lab --dead-card",
    description = {
      "Run a test cluster on this machine, without root.",
      "Each member has its own folder and an address in 127.x. Ctrl-C ends the lab; the next one"
          + " continues with its data."
    })
public final class LabCommand extends Subcommand implements Callable<Integer> {
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description =
          "The folder of the lab (default: etcd-bootstrap/lab in XDG_CACHE_HOME or ~/.cache).")
  private Optional<String> dir = Optional.empty();

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "How many members: 1, 3, 5 or 7 (default: 3, or as many as it has).")
  private Optional<Integer> members = Optional.empty();

  @Option(
      names = "--etcd",
      paramLabel = "TARBALL",
      description = "Use this etcd release instead of a download; only for a new lab.")
  private Optional<String> tarball = Optional.empty();

  @Option(
      names = "--dead-card",
      description = "First let the card of one member die, and show that no data is lost.")
  private boolean deadCard;

  @Option(
      names = "--for",
      paramLabel = "SECONDS",
      converter = WaitOption.Seconds.class,
      description = "Stop this many seconds after all members are healthy.")
  private Duration howLong = FOR_EVER;

  @Override
  public Integer call() {
    if (options.seed.isPresent()) {
      throw new BadInput(
          "a lab makes its own seed, so --seed does not apply",
          "leave it out; --dir names the folder of the lab");
    }
    members.ifPresent(this::requireSurvivors);
    try (LabFolder folder = LabFolder.open(dir, System.getenv())) {
      LabView view = new LabView(new MessageStream(System.out), System.console() != null);
      ClusterSpec spec = folder.makeSeed(members, tarball, clock, view::say);
      requireSurvivors(spec.members().size());
      view.say(
          "Starting etcd %s on this machine. A folder stands in for each Pi's SD card."
              .formatted(spec.version()));
      view.say("All files are in " + folder.place());
      Lab lab = new Lab(folder, spec, view, options.verbose);
      // Ctrl-C is the normal end of a lab, so it exits with success.
      SignalHandler onSignal =
          new SignalHandler(
              () -> {
                lab.end();
                Runtime.getRuntime().halt(ExitCode.OK);
              });
      try {
        lab.start(!deadCard || options.verbose);
        if (deadCard) {
          lab.loseCard();
        }
        lab.watch(howLong);
      } finally {
        lab.end();
        onSignal.disarm();
      }
      return ExitCode.OK;
    }
  }

  private void requireSurvivors(int count) {
    if (deadCard && count == 1) {
      throw new BadInput(
          "--dead-card: a cluster of one member cannot survive the loss of its card",
          "use a lab with three members: --members 3 --dir FOLDER");
    }
  }

  /**
   * Hides the common option `--seed` from the help of a command that names its folder with `--dir`.
   * This is not in the common options, because a run at boot loads those without picocli.
   */
  public static void hideSeed(CommandLine command) {
    OptionSpec seed = command.getCommandSpec().findOption(CommonOptions.SEED);
    command.getCommandSpec().remove(seed);
    command.getCommandSpec().addOption(OptionSpec.builder(seed).hidden(true).build());
  }
}
