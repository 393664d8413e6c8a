package io.github.etcdbootstrap.owner.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command `cluster`, with a class for each of its jobs. */
@Command(
    name = "cluster",
    description = "Restore, shrink or destroy the cluster, or lock out a thief.",
    subcommands = {
      ClusterCommands.Restore.class,
      ClusterCommands.Defrag.class,
      ClusterCommands.LockOut.class,
      ClusterCommands.Destroy.class
    })
public final class ClusterCommands {
  @Command(
      name = "restore",
      description = {
        "Restore the cluster from the newest data that is left, or a backup.",
        "Asks first, then stops etcd and K3s on all Pis."
      },
      footer = "etcd-bootstrap cluster restore seed/snapshots/saved.db")
  static final class Restore extends JobCommand {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "FILE",
        description = "The backup (default: the newest data).")
    private Optional<String> file = Optional.empty();

    @Parameters(
        index = "1..*",
        paramLabel = "USER@HOST",
        description = "A host that the seed does not list yet.")
    private List<String> hosts = List.of();

    @Option(
        names = "--gone",
        paramLabel = "MEMBER",
        description = "This silent member is gone for good. Repeatable.")
    private List<String> gone = List.of();

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();
    @Mixin private final EtcdOption etcd = new EtcdOption();
    @Mixin private final AuthorityOptions authority = new AuthorityOptions();

    @Override
    boolean hasHosts() {
      return !hosts.isEmpty() || file.filter(word -> word.contains("@")).isPresent();
    }

    @Override
    Stream<String> words() {
      return Stream.of(List.of("--restore"), file.stream().toList(), hosts).flatMap(List::stream);
    }
  }

  @Command(
      name = "defrag",
      description = {
        "Shrink databases that are mostly free space.",
        "Restarts etcd on one Pi at a time.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap cluster defrag")
  static final class Defrag extends JobCommand {

    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--defrag");
    }
  }

  @Command(
      name = "lock-out",
      description = {
        "Lock out a thief: replace all keys of etcd and K3s.",
        "Asks first. Also removes the stolen Pi, and stolen ssh keys.",
        JobCommand.REPAIRS
      },
      footer = "etcd-bootstrap cluster lock-out x-k3s-m-3")
  static final class LockOut extends JobCommand {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "HOST",
        description = "The stolen Pi; none for a laptop, card or seed.")
    private Optional<String> stolen = Optional.empty();

    @Parameters(
        index = "1..*",
        paramLabel = "USER@HOST",
        description = "A host that the seed does not list yet.")
    private List<String> hosts = List.of();

    @Mixin private final YesOption yes = new YesOption();
    @Mixin private final PlanAndWait run = new PlanAndWait();
    @Mixin private final AuthorityOptions authority = new AuthorityOptions();

    @Override
    Stream<String> words() {
      return Stream.of(List.of("--stolen"), stolen.stream().toList(), hosts).flatMap(List::stream);
    }

    @Override
    boolean hasHosts() {
      return !hosts.isEmpty();
    }
  }

  @Command(
      name = "destroy",
      description = {
        "Delete K3s, etcd and their data on all Pis.",
        "You have to type the name of the cluster. A last snapshot stays here."
      },
      footer = "etcd-bootstrap cluster destroy")
  static final class Destroy extends JobCommand {

    @Mixin private final PlanAndWait run = new PlanAndWait();

    @Override
    Stream<String> words() {
      return Stream.of("--remove");
    }
  }
}
