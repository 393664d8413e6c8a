package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command `host`, with a class for each of its jobs. */
@Command(
    name = "host",
    description = "Update, restart, switch off or remove Pis, or replace a card.",
    subcommands = {
      HostCommands.Update.class,
      HostCommands.Reboot.class,
      HostCommands.Shutdown.class,
      HostCommands.ReplaceCard.class,
      HostCommands.Remove.class
    })
public final class HostCommands {
  /** Matches a release, and other spellings of it such as v3.23 or 3.23.1. */
  private static final Pattern RELEASE = Pattern.compile("[vV]?(\\d{1,4}\\.\\d{1,4})(\\.\\d+)?");

  static Job update(String release) {
    Matcher meant = RELEASE.matcher(release);
    if (release.isEmpty() || meant.matches() && meant.group(1).equals(release)) {
      return new SystemRequest(Work.UPDATE, JobCommand.value(release), Optional.empty());
    }
    throw new BadInput(
        "%s is not a release of Alpine, such as 3.23".formatted(SafeText.text(release)),
        meant.matches()
            ? "pass the release alone: " + meant.group(1)
            : "leave it out to update all Pis to the newest packages of their release");
  }

  static Job reboot(String host) {
    return new SystemRequest(
        Work.RESTART, Optional.empty(), JobCommand.value(host).map(Destination::of));
  }

  static Job ofOne(Work work, String host) {
    if (host.isBlank()) {
      throw new BadInput(
          "no Pi is named to switch off",
          SystemRequest.of(work, "HOST").asRemedy().after("name it: "));
    }
    return SystemRequest.of(work, host);
  }

  /** The base of the jobs for which a host has to be named. */
  abstract static class OfOneHost extends JobCommand.Asking {
    @Parameters(paramLabel = "HOST", description = "The name or address of a member or agent.")
    String host;
  }

  @Command(
      name = "update",
      description = {
        "Update Alpine on one Pi after the other.",
        "Asks first, and restarts each Pi that needs it.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host update 3.23")
  static final class Update extends JobCommand.Asking {
    @Parameters(
        arity = "0..1",
        paramLabel = "RELEASE",
        description = "Go to this release of Alpine, such as 3.23.")
    private String release = "";

    @Override
    Job job() {
      return update(release);
    }
  }

  @Command(
      name = "reboot",
      description = {
        "Restart one Pi after the other, or only one.",
        "Asks first, and drains each node.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host reboot x-k3s-m-2")
  static final class Reboot extends JobCommand.Asking {
    @Parameters(
        arity = "0..1",
        paramLabel = "HOST",
        description = "The name or address of a member or agent.")
    private String host = "";

    @Override
    Job job() {
      return reboot(host);
    }
  }

  @Command(
      name = "shutdown",
      description = {
        "Switch one Pi off, and wait until it is on again.",
        "Asks first, and drains its node.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host shutdown x-k3s-m-2")
  static final class Shutdown extends OfOneHost {
    @Override
    Job job() {
      return ofOne(Work.OFF, host);
    }
  }

  @Command(
      name = "replace-card",
      description = {
        "Switch one Pi off for a new card, before the old one dies.",
        "Asks first, and copies its volumes once more.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host replace-card x-k3s-m-3")
  static final class ReplaceCard extends OfOneHost {
    @Override
    Job job() {
      return ofOne(Work.REPLACE, host);
    }
  }

  @Command(
      name = "remove",
      description = {
        "Take one Pi out of the cluster for good.",
        "Asks first, then deletes K3s, etcd and their data there.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host remove x-k3s-m-3")
  static final class Remove extends OfOneHost {
    @Override
    Job job() {
      return new RemovalJob(host);
    }
  }
}
