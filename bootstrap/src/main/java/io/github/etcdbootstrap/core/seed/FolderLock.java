package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A lock that keeps two runs from creating or renewing the same seed. The kernel releases it
 * however a run ends.
 */
public record FolderLock(Path file, Optional<FileChannel> held) implements AutoCloseable {
  /**
   * Locks a folder. If the lock file cannot be created or locked, continues without a lock: then
   * the folder is not writable either, or its file system has no locks.
   *
   * @throws HostFailure if another run has the lock
   */
  static FolderLock of(Path folder) {
    Path file = folder.resolve(".lock");
    try {
      FileChannel channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
      FolderOwner.inherit(file);
      if (isOurs(channel)) {
        return new FolderLock(file, Optional.of(channel));
      }
      channel.close();
    } catch (IOException e) {
      return new FolderLock(file, Optional.empty());
    }
    throw new HostFailure(
        folder + ": another run is creating or renewing its files",
        "wait until it has finished, then run again");
  }

  private static boolean isOurs(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** Deletes the file first, while it is still locked. */
  @Override
  public void close() {
    try {
      if (held.isPresent()) {
        Files.deleteIfExists(file);
        held.get().close();
      }
    } catch (IOException e) {
      // A hidden file that remains is harmless.
    }
  }
}
