package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.CopyVolumesNow;
import io.github.etcdbootstrap.owner.up.volumes.ListVolumeCopies;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command `volume`, with a class for each of its jobs. */
@Command(
    name = "volume",
    description = "List, make or restore copies of K3s' volumes.",
    subcommands = {
      VolumeCommands.ListCopies.class,
      VolumeCommands.Copy.class,
      VolumeCommands.Restore.class
    })
public final class VolumeCommands {
  @Command(
      name = "list",
      description = {"Show all copies of one volume, or of all volumes.", "Changes nothing."},
      footer = "etcd-bootstrap volume list home/photos")
  static final class ListCopies extends JobCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "NAMESPACE/CLAIM",
        description = "The volume, such as home/photos (default: all).")
    private Optional<String> claim = Optional.empty();

    @Override
    Optional<Function<UpContext, List<Step>>> ownSteps() {
      return Optional.of(hosts -> List.of(new ListVolumeCopies(hosts, claim)));
    }

    @Override
    Stream<String> words() {
      return Stream.of("--wait", "0");
    }
  }

  @Command(
      name = "copy",
      description = {
        "Copy one volume, or all volumes, now.",
        "Use it before you upgrade an application."
      },
      footer = "etcd-bootstrap volume copy home/photos")
  static final class Copy extends JobCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "NAMESPACE/CLAIM",
        description = "The volume, such as home/photos (default: all).")
    private Optional<String> claim = Optional.empty();

    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Optional<Function<UpContext, List<Step>>> ownSteps() {
      return Optional.of(hosts -> List.of(new CopyVolumesNow(hosts, claim)));
    }

    @Override
    Stream<String> words() {
      return Stream.of();
    }
  }

  @Command(
      name = "restore",
      description = {
        "Bring one volume back from a copy.",
        "Asks first, keeps what is there, and replaces the pods that use it.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap volume restore home/photos --from 2026-01-31")
  static final class Restore extends JobCommand {
    @Parameters(paramLabel = "NAMESPACE/CLAIM", description = "The volume, such as home/photos.")
    private String claim;

    @Option(
        names = "--from",
        paramLabel = "DATE",
        description = "The day of the copy (default: the newest one).")
    private String from;

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--restore-volume", claim);
    }
  }
}
