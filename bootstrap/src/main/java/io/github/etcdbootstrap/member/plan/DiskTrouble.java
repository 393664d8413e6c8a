package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.Optional;

/** Reports that etcd cannot write to its disk, or soon cannot. */
public final class DiskTrouble {
  private DiskTrouble() {}

  /** Checks the disk that holds etcd's data, and writes to it as a test. */
  public static Optional<Problem> find(Host host, HostPath dataDir) {
    return of(host.mount(dataDir)).or(() -> failure(host, dataDir));
  }

  /** Writes to the disk: it may fail before the kernel notices. */
  private static Optional<Problem> failure(Host host, HostPath dataDir) {
    if (host.look(dataDir).is(FileState.Kind.ABSENT)) {
      return Optional.empty();
    }
    try {
      host.fsyncTimes(dataDir);
      return Optional.empty();
    } catch (HostFailure e) {
      return Optional.of(
          new Problem(
              "etcd cannot write to its disk: " + e.problem().cause(),
              "it is probably failing: replace it. `dmesg` shows its errors"));
    }
  }

  /** Checks that the disk is writable and not nearly full. */
  public static Optional<Problem> of(Host.Mount mount) {
    if (!mount.writable()) {
      return Optional.of(
          new Problem(
              "the disk of %s has become read-only, so etcd cannot write".formatted(mount.point()),
              "it is probably failing: replace it. `dmesg` shows its errors"));
    } else if (mount.freeBytes() < Layout.ROOM_FOR_WAL) {
      return Optional.of(
          new Problem(
              "the disk of %s is nearly full: %s left, and etcd stops when none is"
                  .formatted(mount.point(), SafeText.mebibytes(mount.freeBytes())),
              "delete files that you do not need, then run etcd-bootstrap. The largest folders:"
                  + " du -xm %s | sort -n | tail".formatted(mount.point())));
    }
    return Optional.empty();
  }
}
