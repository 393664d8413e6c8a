package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.storage.BoltFile;
import io.github.etcdbootstrap.core.storage.BoltPage.Entry;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates a member's data folder from a database with the installed etcdutl. Raises the revisions,
 * and removes what would keep K3s from using the data.
 */
record RestoredDatabase(HostOnDisk host) {
  /**
   * The longest time that etcdutl may take: SD cards are slow, and databases can have gigabytes.
   */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /**
   * The size of a database is a multiple of this. A snapshot has a SHA-256 at its end, so its size
   * is not.
   */
  private static final int PAGE = 512;

  /**
   * How far the revisions are raised: more than are ever written between two backups. etcdutl uses
   * the same number for its own option, which exists since 3.5.10.
   */
  private static final long REVISION_INCREASE = 1_000_000_000;

  private static final String META = "meta";

  /**
   * The key for the revision up to which the history was removed. When etcd starts, it continues
   * from there if that is higher than the revision of its newest key (`restore` in its kvstore.go),
   * and tells clients that watch from an earlier revision to read everything again.
   */
  private static final String COMPACTED = "finishedCompactRev";

  /** The length of a revision: 8 bytes, `_`, and 8 bytes for the position within the revision. */
  private static final int REVISION_LENGTH = 17;

  void create(HostPath database, Birth birth, HostPath member) {
    // Later runs recognise an interrupted one by this name, and remove what it left.
    HostPath staged =
        member.parent().child("." + member.name() + AtomicFiles.MIDDLE + RandomBytes.hex(4));
    Path target = host.root.at(member);
    Path folder = host.root.at(staged);
    try {
      // A folder that was restored earlier but never used.
      HostFolders.removeTree(target);
      run(host.root.follow(database), birth, folder);
      prepare(folder.resolve("member/snap/db"));
      host.changeOwner(staged, Layout.ACCOUNT, Layout.ACCOUNT);
      for (Path path : HostFolders.tree(folder)) {
        HostFolders.sync(path);
      }
      Files.move(folder.resolve("member"), target, StandardCopyOption.ATOMIC_MOVE);
      HostFolders.sync(target.getParent());
    } catch (IOException e) {
      throw FileErrors.of("writing", member, target, e);
    } finally {
      removeQuietly(folder);
    }
  }

  private void run(Path database, Birth birth, Path folder) throws IOException {
    Founder self = birth.founders().get(0);
    Commands.Outcome outcome =
        new Commands(host.root.follow(Layout.CURRENT).toString())
            .run(
                TIMEOUT,
                "etcdutl",
                "snapshot",
                "restore",
                database.toString(),
                "--skip-hash-check=" + (Files.size(database) % PAGE == 0),
                "--name=" + self.name(),
                "--initial-cluster=" + birth.initialCluster(),
                "--initial-advertise-peer-urls=" + self.peerUrl(),
                "--initial-cluster-token=" + birth.token(),
                "--data-dir=" + folder);
    if (!outcome.succeeded()) {
      throw new HostFailure(
          "%s cannot be restored: %s".formatted(database, InstalledEtcdctl.reason(outcome)),
          "nothing was restored; fix that, or use another file, then run again");
    }
  }

  /** Changes a restored database so that K3s can use it. */
  static void prepare(Path database) throws IOException {
    DatabaseState state = StoredState.readFile(database);
    try (BoltFile file =
        new BoltFile(database, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      raiseRevisions(file);
      if (!state.alarms().isEmpty()) {
        // These alarms belong to members that no longer exist. They would never end, and would keep
        // K3s from writing.
        file.clear(StoredState.ALARMS);
      }
      if (state.authentication()) {
        // The same change that `etcdctl auth disable` makes. The old cluster's users would lock
        // K3s' certificate out.
        file.put(StoredState.AUTHENTICATION, StoredState.IS_ON, new byte[] {0});
      }
    }
  }

  /**
   * Raises the revisions above all that clients can have seen. Otherwise clients that watch from a
   * later revision would hear of no change until the cluster reaches it, and Kubernetes would
   * continue with old data.
   */
  private static void raiseRevisions(BoltFile file) throws IOException {
    Optional<byte[]> newest = file.last("key", any -> true).map(Entry::key);
    Optional<byte[]> compacted = file.last(META, e -> e.hasKey(COMPACTED)).map(Entry::value);
    long raised = Math.max(revision(newest), revision(compacted)) + REVISION_INCREASE;
    file.put(
        META,
        COMPACTED,
        ByteBuffer.allocate(REVISION_LENGTH).putLong(raised).put((byte) '_').putLong(0).array());
  }

  private static long revision(Optional<byte[]> of) {
    return of.map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
  }

  /**
   * Removes the temporary folder. An error here must not hide the one that stopped the restore, and
   * the next run removes what is left.
   */
  private static void removeQuietly(Path folder) {
    try {
      HostFolders.removeTree(folder);
    } catch (IOException e) {
      return;
    }
  }
}
