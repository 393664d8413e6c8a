package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeCopyJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeListJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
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
  static Job restore(String claim, Optional<String> from) {
    Optional<LocalDate> day = from.flatMap(Parse::day);
    if (from.isPresent() && day.isEmpty()) {
      throw new BadInput(
          "--from %s is not a date".formatted(SafeText.text(from.get())), "write it as 2026-01-31");
    }
    return new VolumeRestoreJob(claim, day);
  }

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

    @Mixin private final IgnoredYesOption yes = new IgnoredYesOption();

    ListCopies() {
      planAndWait.wait = Duration.ZERO;
    }

    @Override
    Job job() {
      return new VolumeListJob(claim);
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

    @Mixin private final PlanAndWait run = planAndWait;
    @Mixin private final IgnoredYesOption yes = new IgnoredYesOption();

    @Override
    Job job() {
      return new VolumeCopyJob(claim);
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
    private Optional<String> from = Optional.empty();

    @Mixin private final YesOption yes = answer;
    @Mixin private final PlanAndWait run = planAndWait;

    @Override
    Job job() {
      return restore(claim, from);
    }
  }
}
