package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;

/** Error messages for a seed's folder that cannot be read or written. */
public final class SeedFailure {
  static final String READS_DIFFERENT = "the file reads back differently from what was written";

  private SeedFailure() {}

  public static HostFailure reading(String name, Exception e) {
    return new HostFailure(name + " cannot be read: " + reason(e), remedy(e), e);
  }

  public static HostFailure writing(String name, Exception e) {
    return new HostFailure(name + " cannot be written: " + reason(e), remedy(e), e);
  }

  /** The file was written under another name, so the folder itself is writable. */
  static HostFailure linking(String name, Exception e) {
    boolean mayLackLinks =
        e instanceof AccessDeniedException || reason(e).matches("(?i)(input/output|I/O) error");
    if (!mayLackLinks) {
      return writing(name, e);
    }
    return new HostFailure(
        name + " cannot be created, because a hard link failed there: " + reason(e),
        "this share may have no hard links: create the seed with `seed init` on your own disk and copy it there, or use another share",
        e);
  }

  private static String reason(Exception e) {
    if (e instanceof NoSuchFileException) {
      return "the folder is gone";
    } else if (e instanceof AccessDeniedException) {
      return "permission denied";
    } else if (e instanceof FileSystemException failure && failure.getReason() != null) {
      return failure.getReason();
    }
    return e.getMessage() == null ? "input/output error" : e.getMessage();
  }

  private static String remedy(Exception e) {
    String reason = reason(e).toLowerCase(Locale.ROOT);
    if (reason.contains("no space") || reason.contains("quota")) {
      return "make room there, then run again";
    } else if (reason.contains("read-only")) {
      return "mount it writable (a stick with errors becomes read-only), then run again";
    } else if (reason.contains("permission")) {
      return "run as its owner, or take it back with `sudo chown -R`; an NFS share must be exported with no_root_squash";
    } else if (reason.equals(READS_DIFFERENT)) {
      return "the stick or disk is failing: copy the seed to another one, then run again";
    }
    return "check that the stick or share is still there and mounted, then run again";
  }
}
