package io.github.etcdbootstrap.owner.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.etcdbootstrap.core.seed.FolderOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Lets commands that are started at the same time do a job once, and end with the same exit code.
 */
public final class SingleRun {
  private SingleRun() {}

  /**
   * Does the job, unless another command finishes it meanwhile. It is also done if that one dies or
   * hangs, or if nothing can be locked here.
   *
   * @param await waits until the condition holds; returns false after a timeout
   */
  public static int of(String lockFile, Predicate<BooleanSupplier> await, IntSupplier job) {
    Path file = Path.of(lockFile);
    OptionalInt exit = OptionalInt.empty();
    try (FileChannel lock =
        FileChannel.open(file, CREATE, READ, WRITE, LinkOption.NOFOLLOW_LINKS)) {
      FolderOwner.inherit(file);
      ByteBuffer other = ByteBuffer.allocate(1);
      if (!isFree(lock) && await.test(() -> isFree(lock)) && lock.read(other) == 1) {
        return other.get(0);
      }
      exit = OptionalInt.of(job.getAsInt());
      // Only commands that have the file open already can read this.
      Files.deleteIfExists(file);
      lock.write(ByteBuffer.wrap(new byte[] {(byte) exit.getAsInt()}));
    } catch (IOException e) {
      // A folder that is read-only or full must not stop the job.
    }
    return exit.orElseGet(job);
  }

  /** Takes the lock, and returns false if another command has it. */
  private static boolean isFree(FileChannel lock) {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
