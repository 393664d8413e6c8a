package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that all planned files can be written: that their file systems are writable and have
 * enough room.
 *
 * @param needs what has to be written, by mount point
 */
record DiskSpace(Facts facts, Map<HostPath, RequiredSpace> needs) {
  /** The three programs of an etcd 3.5 (57 to 61 MB), and the tarball (18 to 24 MB) beside them. */
  private static final long RELEASE = 88L << 20;

  /** The space for a small file: a block, and the entry in its folder. */
  private static final long SMALL = 8 << 10;

  private record RequiredSpace(Host.Mount mount, Map<HostPath, Long> bytes) {}

  static List<Problem> problems(HostChanges local, boolean needsLog) {
    Facts.Data data = local.facts().data();
    DiskSpace room = new DiskSpace(local.facts(), new LinkedHashMap<>());
    Stream.concat(local.now().stream(), local.whileStopped().stream()).forEach(room::add);
    if (needsLog && (!data.hasWal() || data.kind() == Facts.Data.Kind.EARLIER)) {
      room.add(local.desired().config().dataDir(), Layout.ROOM_FOR_WAL);
    }
    List<Problem> problems = new ArrayList<>();
    room.needs.values().forEach(need -> room.check(need, problems));
    return problems;
  }

  /**
   * Checks that a file system has enough room.
   *
   * @param purpose what the room is for
   * @throws RefusedChange if there is less than {@code bytes}
   */
  static void require(Host.Mount mount, long bytes, String purpose, List<Remedy> ways) {
    if (mount.freeBytes() < bytes) {
      throw new RefusedChange(
          Refusal.stands(
              "no room %s: %s".formatted(purpose, mount.describeShortage(bytes)), List.of(), ways));
    }
  }

  private void add(Change change) {
    if (change instanceof FileChange.InstallRelease install) {
      add(install.path(), RELEASE);
    } else if (change instanceof FileChange.WriteFile write) {
      add(write.file().path(), write.file().content().bytes().length + SMALL);
    } else if (change instanceof ServiceChange.AddUser
        || change instanceof ServiceChange.EnableService) {
      add(HostPath.of("/etc"), SMALL);
    } else if (change.target().startsWith("/")) {
      add(HostPath.of(change.target()), SMALL);
    }
  }

  private void add(HostPath path, long bytes) {
    facts
        .environment()
        .mountOf(path)
        .ifPresent(
            mount ->
                needs
                    .computeIfAbsent(
                        mount.point(), p -> new RequiredSpace(mount, new LinkedHashMap<>()))
                    .bytes
                    .merge(path, bytes, Long::sum));
  }

  private void check(RequiredSpace need, List<Problem> problems) {
    Host.Mount mount = need.mount;
    long needed = need.bytes.values().stream().mapToLong(bytes -> bytes).sum();
    if (!mount.writable()) {
      problems.add(
          new Problem(
              "the file system at %s is read-only, but %s must be written there"
                  .formatted(mount.point(), somePaths(need)),
              "mount it writable; a card that turned read-only by itself is failing: see dmesg"));
    } else if (mount.freeBytes() < needed) {
      problems.add(
          new Problem(
              "no room on the file system at %s for %s: %s"
                  .formatted(mount.point(), somePaths(need), mount.describeShortage(needed)),
              makeRoom(need.mount)));
    }
  }

  private Remedy makeRoom(Host.Mount mount) {
    List<String> asides =
        facts.data().mount().point().equals(mount.point())
            ? facts.data().movedAside().stream().map(aside -> Shell.quote(aside.value())).toList()
            : List.of();
    String remedy =
        "make room there, grow it to the size of its card, or mount a larger disk, then run again";
    return asides.isEmpty()
        ? Remedy.of(remedy)
        : Remedy.here(remedy + "; if it is not needed: ", "rm -r " + String.join(" ", asides));
  }

  /** Returns the first three paths: enough to see what this is about. */
  private static String somePaths(RequiredSpace need) {
    String some =
        need.bytes.keySet().stream()
            .limit(3)
            .map(HostPath::value)
            .collect(Collectors.joining(", "));
    int rest = need.bytes.size() - 3;
    return rest > 0 ? some + " and " + rest + " more" : some;
  }
}
