package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Turns the operating system's errors about files into a cause and a remedy. */
public final class FileErrors {
  private static final long MEBIBYTE = 1 << 20;

  private FileErrors() {}

  /**
   * Describes an error.
   *
   * @param doing what was attempted, for example `writing`
   * @param where the path, as the user knows it
   */
  public static HostFailure of(String doing, Path where, IOException e) {
    return of(doing, where, where, e);
  }

  /** An operation on a file. */
  public interface Work<T> {
    T on(Path real) throws IOException;
  }

  /**
   * Runs an operation, and turns its errors into a failure that the user understands.
   *
   * @param path the path as the user knows it; {@code real} is where the file is
   * @throws HostFailure if the operation fails
   */
  public static <T> T doing(String doing, Object path, Path real, Work<T> work) {
    try {
      return work.on(real);
    } catch (IOException e) {
      throw of(doing, path, real, e);
    }
  }

  public static <T> T reading(Object path, Path real, Work<T> work) {
    return doing("reading", path, real, work);
  }

  /** Reads a file that may be gone or forbidden, as in /proc and /sys; empty if that fails. */
  static <T> Optional<T> ifReadable(Path file, Work<T> work) {
    try {
      return Optional.of(work.on(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public static HostFailure of(String doing, Object path, Path real, IOException e) {
    return of(doing, path, real, 0, e);
  }

  /**
   * Describes an error.
   *
   * @param needed the number of bytes that were to be written, or 0 if that is not known
   */
  public static HostFailure of(String doing, Object path, Path real, long needed, IOException e) {
    String reason = reason(e);
    if (isDiskFull(reason)) {
      return diskFull(path, real, needed, e);
    }
    return new HostFailure(doing + " " + path + ": " + reason, remedy(reason, real), e);
  }

  private static HostFailure diskFull(Object path, Path real, long needed, IOException e) {
    Path folder = real.getParent() == null ? real : real.getParent();
    long bytes = folder.toFile().getUsableSpace();
    String free = SafeText.mebibytes(bytes);
    String need = needed > 0 ? SafeText.mebibytesNeeded(needed) + " needed by " : "needed by ";
    return new HostFailure(
        "no room left on the disk of " + folder + ": free " + free + ", " + need + path,
        (bytes > needed + MEBIBYTE
                ? "the disk still has space, so check its inodes (df -i) and your quota"
                : "make room there")
            + ", then run again: it continues where it stopped",
        e);
  }

  private static boolean isDiskFull(String reason) {
    return reason.contains("No space left") || reason.contains("quota exceeded");
  }

  /** Returns whether the error is about this machine, and not about the content of the file. */
  static boolean isMachineError(IOException e) {
    return e instanceof FileSystemException || isDiskError(e) || isDiskFull(reason(e));
  }

  /** Returns whether the disk failed to read or write. */
  static boolean isDiskError(IOException e) {
    return isDiskError(reason(e));
  }

  private static String word(Path path) {
    return Shell.quote(path.toString());
  }

  private static boolean isDiskError(String reason) {
    return reason.contains("Input/output");
  }

  public static String reason(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file or folder";
    } else if (e instanceof AccessDeniedException) {
      return "permission denied";
    } else if (e instanceof FileAlreadyExistsException) {
      return "something of this name already exists";
    } else if (e instanceof AtomicMoveNotSupportedException) {
      return "it is on another file system";
    }
    String reason = e instanceof FileSystemException f ? f.getReason() : e.getMessage();
    return reason == null ? "input/output error" : reason;
  }

  /**
   * Returns what the user can do. Permissions only matter in a lab, since all other runs are
   * root's.
   */
  private static Remedy remedy(String reason, Path real) {
    if (reason.contains("Read-only")) {
      return Remedy.of(
          "mount it writable; a card that turned read-only by itself is failing: see dmesg");
    } else if (reason.contains("not permitted")
        && System.getProperty("os.name").startsWith("Mac")) {
      return Remedy.of(
          "allow it for your terminal in System Settings, Privacy & Security, Files & Folders");
    } else if (reason.contains("not permitted")) {
      return Remedy.here(
              "see with `", "lsattr -d %s %s".formatted(word(real.getParent()), word(real)))
          .then(
              "` whether it is protected by an attribute: `chattr -i` or `chattr -a` removes that"
                  + " (on Alpine: apk add e2fsprogs-extra); then run again");
    } else if (reason.contains("permission denied")) {
      return Remedy.of(
          "see its owner and mode with `ls -ld %s`, and those of the folders above; an NFS share"
                  .formatted(word(real))
              + " must be exported with no_root_squash");
    } else if (isDiskError(reason)) {
      return Remedy.of("the disk is failing or was pulled: see dmesg");
    }
    return Remedy.of("look at what is there and correct it, then run again");
  }
}
