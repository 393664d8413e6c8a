package io.github.etcdbootstrap.owner.command;

import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
  @Command(
      name = "update",
      description = {
        "Update Alpine on one Pi after the other.",
        "Asks first, and restarts each Pi that needs it.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host update 3.23")
  static final class Update extends JobCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "RELEASE",
        description = "Go to this release of Alpine, such as 3.23.")
    private Optional<String> release = Optional.empty();

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.concat(Stream.of("--update"), release.stream());
    }
  }

  @Command(
      name = "reboot",
      description = {
        "Restart one Pi after the other, or only one.",
        "Asks first, and moves the pods away.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host reboot x-k3s-m-2")
  static final class Reboot extends JobCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "HOST",
        description = "The name or address of a member or agent.")
    private Optional<String> host = Optional.empty();

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.concat(Stream.of("--reboot"), host.stream());
    }
  }

  @Command(
      name = "shutdown",
      description = {
        "Switch one Pi off, and wait until it is on again.",
        "Asks first, and moves its pods away.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap host shutdown x-k3s-m-2")
  static final class Shutdown extends JobCommand {
    @Parameters(paramLabel = "HOST", description = "The name or address of a member or agent.")
    private String host;

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--reboot", host, "--off");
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
  static final class ReplaceCard extends JobCommand {
    @Parameters(paramLabel = "HOST", description = "The name or address of a member or agent.")
    private String host;

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--replace", host);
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
  static final class Remove extends JobCommand {
    @Parameters(paramLabel = "HOST", description = "The name or address of a member or agent.")
    private String host;

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--remove", host);
    }
  }
}
