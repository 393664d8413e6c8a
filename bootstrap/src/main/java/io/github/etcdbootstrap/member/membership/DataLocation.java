package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.PortConflicts;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;
import java.util.Optional;

/** Row 1: the data folder is on the wrong disk, in use by another program, or elsewhere. */
record DataLocation(Facts facts, NodeConfig config) implements Evidence {
  private static final String RISK =
      ": started without its newest data, this member could make the cluster lose writes";

  Optional<Refusal> problem() {
    String dir = config.dataDir().value();
    if (data().mount().inMemory()) {
      return refuse(
          "%s is on %s: everything there is gone at the next boot"
              .formatted(dir, data().mount().type()),
          Remedy.of("mount a disk there, or set data-dir in cluster.yml to a folder on one"));
    } else if (data().missingMount().isPresent()) {
      return Optional.of(notMounted(data().missingMount().get()));
    } else if (isOnAnotherDisk()) {
      return refuse(
          "the data of this member is on another disk, " + data().otherDisk().get() + RISK,
          Remedy.of("mount that disk at " + dir + ", then run again"),
          Remedy.when("or, if that disk is gone for good: ", Remedy.shell("rm " + Layout.DATA_DISK))
              .then(" && ")
              .then(Remedies.APPLY));
    } else if (!data().otherProcesses().isEmpty()) {
      Host.Process stranger = data().otherProcesses().get(0);
      return refuse(
          "%s is in use by %s (PID %d), which the service etcd did not start"
              .formatted(dir, stranger.program(), stranger.pid()),
          Remedy.of("stop it the way it was started, then run again"));
    } else if (isServiceOff() && unexpectedListener().isPresent()) {
      return Optional.of(
          Refusal.mayPass(
              unexpectedListener().get() + " of this host, but the service etcd is not running",
              describePeers(),
              "if this etcd was started by hand, stop it the same way, then run again"));
    }
    return data().otherFolder().map(other -> elsewhere(other, dir));
  }

  /** Between two starts, an etcd on its ports is the service's own, which has started since. */
  private boolean isServiceOff() {
    return facts.service().pids().isEmpty() && !facts.service().isBetweenStarts();
  }

  /**
   * The folder below the mount point may hold older data, or newer data if an etcd runs with it.
   */
  private Refusal notMounted(HostPath point) {
    String reason =
        "the data of this member belongs on the disk of %s, which is not mounted".formatted(point)
            + RISK;
    String fstab = "%s has a disk for %s".formatted(Layout.FSTAB, point);
    String forget = "remove the line for %s from %s".formatted(point, Layout.FSTAB);
    String giveUp = new DisasterRecovery(facts, config).giveUpWhatIsThere();
    if (facts.running().isPresent()) {
      return Refusal.stands(
          reason,
          List.of(
              fstab,
              "etcd runs with data from the folder itself, which may be newer than the data on that"
                  + " disk"),
          Remedy.of("to keep the data that etcd uses now: %s, then run again", forget),
          Remedy.here(
                  "or, to use that disk, while the other members are healthy, since this one gets its"
                      + " data from them: ",
                  "rc-service etcd stop && mount %s && %s".formatted(point, giveUp))
              .then(" && ")
              .then(Remedies.APPLY));
    }
    return Refusal.stands(
        reason,
        List.of(fstab),
        Remedy.shell("mount " + point).then(", then run again"),
        // That line in fstab keeps etcd from starting until the older data is moved aside.
        Remedy.when(
            "only if that disk is gone for good: ",
            Remedy.shell("rc-service etcd stop; " + giveUp)),
        Remedy.of("then %s, and run again", forget));
  }

  /** If the data was found in another folder, that is reported instead. */
  private boolean isOnAnotherDisk() {
    return !data().hasWal() && data().namesOtherDisk() && data().otherFolder().isEmpty();
  }

  private static Refusal elsewhere(Data.OtherFolder other, String dir) {
    List<String> seen = List.of(other.evidence());
    HostPath folder = other.folder();
    if (other.logOnly()) {
      return Refusal.stands(
          "etcd's write-ahead log is in %s, but cluster.yml puts all data in %s"
              .formatted(folder, dir),
          seen,
          "stop etcd, move the files in %s to %s/member/wal, and remove the option wal-dir from"
                  .formatted(folder, dir)
              + " etcd's configuration; start etcd, then run again");
    }
    return Refusal.stands(
        "the data is in %s, but cluster.yml says %s".formatted(folder, dir),
        seen,
        Remedy.of(
            "if all members have their data there, set `data-dir: " + folder + "` in cluster.yml"),
        Remedy.here(
            "otherwise stop etcd, then: ",
            "mkdir -p %1$s && mv %2$s/member %1$s/ && rm -f %3$s"
                .formatted(Shell.quote(dir), Shell.quote(folder.value()), Layout.DATA_DISK)),
        Remedy.of(
            "then, before etcd is started again, replace the old folder with the new one in its"
                + " configuration"));
  }

  private Optional<String> unexpectedListener() {
    return PortConflicts.takenByEtcd(facts.environment().listeners(), config.endpoints()).stream()
        .findFirst()
        .map(l -> "%s listens on port %d".formatted(l.describeProcess(), l.port()))
        .or(
            () ->
                facts
                    .peers()
                    .filter(p -> p.own().answer() != Cluster.PeerPage.Answer.SILENT)
                    .map(p -> "something answers on %s:2380".formatted(config.self().address())));
  }

  private static Optional<Refusal> refuse(String reason, Remedy... commands) {
    return Optional.of(Refusal.stands(reason, commands));
  }
}
