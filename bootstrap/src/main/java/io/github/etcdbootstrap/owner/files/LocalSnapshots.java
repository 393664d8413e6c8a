package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.function.Consumer;

/** Snapshots on the owner's machine. Each appears only when it is complete. */
public final class LocalSnapshots {
  /**
   * The name of a snapshot that is not complete. It is always the same, so that the next run
   * replaces what an interrupted one left.
   */
  private static final String NEW = ".new";

  private LocalSnapshots() {}

  /** Returns the size of a snapshot in bytes. */
  public static long size(String file) {
    return FileErrors.reading(file, Path.of(file), Files::size);
  }

  /** Reads a snapshot, and returns whether its checksum is right. */
  public static boolean isWhole(String file) {
    try {
      return SnapshotSummary.of(Path.of(file)).isComplete();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Saves a snapshot in an existing folder.
   *
   * @param download writes the snapshot to the file with the given name
   * @param saveToken saves what is needed to restore it; receives the names of the keys that are
   *     encrypted with K3s' token
   * @return the snapshot's size in bytes
   * @throws HostFailure if the snapshot is incomplete
   */
  public static long save(String file, Consumer<String> download, Consumer<Set<String>> saveToken) {
    Path kept = Path.of(file);
    Path temporary = kept.resolveSibling(NEW);
    try {
      Files.deleteIfExists(temporary);
      try {
        download.accept(temporary.toString());
        SnapshotSummary summary = SnapshotSummary.of(temporary);
        if (!summary.isComplete()) {
          throw new HostFailure(
              "the snapshot " + kept.getFileName() + " is incomplete",
              "run the same command again");
        }
        saveToken.accept(summary.encrypted());
        long size = Files.size(temporary);
        Files.move(FolderOwner.inherit(temporary), kept, StandardCopyOption.ATOMIC_MOVE);
        return size;
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw FileErrors.of("writing", kept, e);
    }
  }
}
