package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.FileNameTime;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Age;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the data to restore. If the owner names no file, that is the data of a remaining host, or
 * the newest snapshot if that is newer: a host may have been off for a long time.
 *
 * @param work the folder on this machine into which a file is unpacked
 */
public record RestoreChoice(SeedSnapshots here, OwnersFolder work, Instant now) {
  /**
   * The data to restore.
   *
   * @param from a file on this machine, or the name of the host whose own data is used
   * @param own true for a host's own data
   * @param when the time at which it was saved, if known
   * @param database the database as it was read here; empty for a host's own data
   */
  public record Source(
      String from, boolean own, Optional<Instant> when, Optional<ImportedDatabase> database) {
    /** Describes the data and what is lost by restoring it, in this machine's time zone. */
    String description(Instant now) {
      if (own) {
        return "the latest data on %s, or its newest snapshot if that data is damaged; anything"
                .formatted(from)
            + " written later is lost";
      } else if (when.isEmpty()) {
        return "the state in %s, whose date is unknown; everything written since is lost"
            .formatted(from);
      }
      Duration since = Duration.between(when.get(), now);
      String span = since.isNegative() ? "since" : "in the %s since".formatted(Age.of(since));
      return "the state of %s in %s; everything written %s is lost"
          .formatted(TimeFormat.date(when.get()), from, span);
    }
  }

  /** Returns true if a majority answers on any of the hosts. */
  static boolean runs(List<ReachedHost> hosts) {
    return hosts.stream().anyMatch(host -> host.report().isHealthy());
  }

  public static boolean hasData(ReachedHost host) {
    return host.report().hasData() || host.report().mayHaveRunEtcd();
  }

  /** Returns the host with the newest data, or the first host if none has any. */
  static ReachedHost furthest(List<ReachedHost> hosts) {
    return hosts.stream()
        .max(
            Comparator.comparing(RestoreChoice::hasData)
                .thenComparing(host -> host.report().etcd().revision())
                .thenComparing(host -> -hosts.indexOf(host)))
        .orElseThrow();
  }

  /** Returns true if there is a snapshot, or data on a host. */
  boolean hasAny(List<ReachedHost> hosts) {
    return newest().isPresent()
        || !here.newerOn(hosts, now).isEmpty()
        || hosts.stream().anyMatch(RestoreChoice::hasData);
  }

  Optional<HostSnapshot> newest() {
    return here.newest(now);
  }

  /**
   * Finds the data that the owner named, or the newest. A file is then ready to be sent to a host.
   *
   * @throws BadInput if there is no such data, or no cluster can start from it
   */
  Source of(Optional<String> file, List<ReachedHost> hosts) {
    return file.isPresent() ? named(file.get(), hosts) : newestData(hosts);
  }

  /**
   * A run has usually copied the newest backup here by now. A plan has not, and must choose the
   * same.
   */
  private Source newestData(List<ReachedHost> hosts) {
    for (SeedSnapshots.RemoteSnapshot remote : here.newerOn(hosts, now)) {
      if (isOwnDataNewer(hosts, Optional.of(remote.snapshot()))) {
        break;
      }
      try {
        return fetched(remote.host(), remote.snapshot().file());
      } catch (HostFailure | BadInput e) {
        // It is damaged or cannot be read, so the next one counts.
        work.remove(PendingRestore.FETCHED);
      }
    }
    if (isOwnDataNewer(hosts, newest())) {
      return new Source(furthest(hosts).name(), true, Optional.empty(), Optional.empty());
    }
    return named(newestFile(), hosts);
  }

  private Source named(String chosen, List<ReachedHost> hosts) {
    Optional<Source> local = onThisMachine(chosen);
    if (local.isPresent()) {
      return local.get();
    }
    for (ReachedHost host : hosts) {
      if (host.report().snapshots().stream().anyMatch(s -> s.file().equals(nameOf(chosen)))) {
        return fetched(host, chosen);
      }
    }
    throw new BadInput(
        SafeText.text(chosen) + ": there is no such file here or on a host",
        Remedy.of(
            "%slist the snapshots: %s",
            chosen.contains("://") ? "this is a URL: download the file first; or " : "",
            Remedy.owners("snapshot list")));
  }

  /**
   * Finds a file of this name, or a snapshot from `snapshot list`, on this machine.
   *
   * @throws BadInput if no cluster can start from that file
   */
  Optional<Source> onThisMachine(String file) {
    return Stream.of(file, here.folder().nameOf(nameOf(file)))
        .filter(ImportedDatabase::exists)
        .findFirst()
        .map(this::unpacked)
        .map(read -> new Source(file, false, read.date(), Optional.of(read)));
  }

  static String nameOf(String path) {
    return path.replaceFirst(".*/(?=.)", "");
  }

  private boolean isOwnDataNewer(List<ReachedHost> hosts, Optional<HostSnapshot> snapshot) {
    ReachedHost host = furthest(hosts);
    long revision = host.report().etcd().revision();
    return !runs(hosts)
        && hasData(host)
        && snapshot.filter(s -> s.isNewerThan(here.clusterToken(), revision)).isEmpty();
  }

  /** Copies a snapshot from a host, which keeps more of them than this machine does. */
  private Source fetched(ReachedHost host, String file) {
    String name = nameOf(file);
    String fetched = work.nameOf(PendingRestore.FETCHED);
    work.make(Folder.Access.OWNER_ALONE);
    host.fetch(Layout.SNAPSHOTS.child(name), fetched);
    String token = name.replaceFirst("\\.db$", SeedSnapshots.TOKEN);
    SeedSnapshots.save(work, token, host.read(Layout.SNAPSHOTS.child(token)));
    ImportedDatabase read = unpacked(fetched);
    work.remove(PendingRestore.FETCHED);
    return new Source(file, false, read.date().or(() -> FileNameTime.of(name)), Optional.of(read));
  }

  private String newestFile() {
    return newest()
        .map(snapshot -> here.folder().nameOf(snapshot.file()))
        .orElseThrow(
            () ->
                new BadInput(
                    "there is no snapshot in " + here.folder().place(),
                    RestoreJob.of("FILE").asRemedy().after("name a file: ")));
  }

  /** Unpacks the file, so that it is ready to be sent to a host. */
  private ImportedDatabase unpacked(String file) {
    work.make(Folder.Access.OWNER_ALONE);
    ImportedDatabase read = ImportedDatabase.copy(file, work.nameOf(PendingRestore.DATABASE));
    // The token of K3s is expected beside the unpacked copy, not beside the original file.
    ImportedDatabase.copyToken(read.file(), work.place());
    return read;
  }
}
