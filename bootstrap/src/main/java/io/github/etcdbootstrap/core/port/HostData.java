package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** etcd's data on the machine: its write-ahead log, its database and snapshots of it. */
public interface HostData {
  /**
   * Runs one of this program's scripts, such as the one for snapshots, and returns the lines that
   * it prints.
   */
  default List<String> runScript(HostPath script, String... arguments) {
    throw SwitchedOffHost.error();
  }

  /**
   * Saves a snapshot of a member's database to {@code file}, with the etcdctl and the client
   * certificate that are installed here. The file only appears once it is complete. The SHA-256 at
   * its end is not checked until it is restored: TLS has authenticated the sender, and the length
   * shows that nothing is missing.
   *
   * @param from the member's client URL
   * @param limit how long it may take
   */
  default void saveSnapshot(HostPath file, Ownership ownership, URI from, Duration limit) {
    throw SwitchedOffHost.error();
  }

  /**
   * Creates a member's data folder from a database, with the installed etcdutl. The folder appears
   * only when it is complete, and replaces one that was restored earlier. Revisions are raised, so
   * that clients which have seen later ones notice the change.
   *
   * @param database a snapshot, or the database file of a member, which has no checksum
   * @param birth the founding of a new cluster with a single founder: the restored member
   */
  default void restore(HostPath database, Birth birth, HostPath member) {
    throw SwitchedOffHost.error();
  }

  /**
   * Returns when K3s last wrote to a database, according to the database itself: unlike the time of
   * the file, that survives copying. Empty if it does not say.
   */
  default Optional<Instant> lastK3sWrite(HostPath database) {
    throw SwitchedOffHost.error();
  }

  /**
   * Returns what a snapshot, or the database of a member that is not running, contains besides its
   * keys.
   *
   * @throws HostFailure if the file is damaged, or not a database of etcd
   */
  default DatabaseState databaseState(HostPath database) {
    throw SwitchedOffHost.error();
  }

  /**
   * Returns whether this folder has a write-ahead log with at least one entry or vote. A log that
   * only names its member does not count: a first start that is interrupted at once leaves such a
   * log, and etcd writes every vote and entry to disk before it tells anyone. Safe to call while
   * etcd runs.
   */
  boolean hasUsedWal(HostPath folder);

  /**
   * Reads etcd's write-ahead log in this folder without changing it; empty if there is no `*.wal`
   * file. Must not be called while a process has the log open.
   */
  Optional<Wal> wal(HostPath folder);

  /**
   * Reads only the beginning of the newest file of the write-ahead log, which names its member and
   * cluster; empty if that cannot be read. Safe to call while etcd runs.
   */
  default Optional<Wal> walHead(HostPath folder) {
    return Optional.empty();
  }

  /**
   * Measures how long the disk of {@code folder} takes to sync small appends, which is what etcd
   * does all the time. Uses a temporary file there, and fails if less than 16 MiB are free.
   */
  default FsyncTimes fsyncTimes(HostPath folder) {
    throw SwitchedOffHost.error();
  }

  /**
   * The state of a write-ahead log (etcd's server/storage/wal).
   *
   * @param member the ID in its metadata; empty if that cannot be read
   * @param cluster the cluster's ID in its metadata; empty if that cannot be read
   * @param damage why etcd could not read it, for messages; a torn end does not count, because etcd
   *     repairs it
   */
  record Wal(Optional<EtcdId> member, Optional<EtcdId> cluster, Optional<String> damage) {}

  /**
   * The time that the disk took to sync: the median and the 99th percentile. The latter is never
   * the longest of several samples, so that a single stall does not decide.
   */
  record FsyncTimes(Duration p50, Duration p99, int samples) {
    public static FsyncTimes of(List<Duration> samples) {
      List<Duration> sorted = samples.stream().sorted().toList();
      return new FsyncTimes(nth(sorted, 50), nth(sorted, 99), sorted.size());
    }

    private static Duration nth(List<Duration> sorted, int percent) {
      int rank = (sorted.size() * percent + 99) / 100;
      int secondLongest = Math.max(1, sorted.size() - 1);
      return sorted.get(Math.min(rank, secondLongest) - 1);
    }
  }
}
