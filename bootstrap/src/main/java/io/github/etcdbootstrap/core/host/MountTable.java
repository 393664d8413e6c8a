package io.github.etcdbootstrap.core.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.etcdbootstrap.core.model.HostPath;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The mounted file systems, as /proc/self/mountinfo lists them (see proc(5)). */
record MountTable(List<Line> lines) {
  /** The types of network shares, as in `sh/lib/network-mounts`. */
  static final String NETWORK_TYPES = "nfs4?|cifs|smb3|9p|virtiofs|ceph|afs|fuse(\\..*)?";

  /**
   * A line of mountinfo.
   *
   * @param device MAJOR:MINOR; major number 0 means that there is no disk
   */
  record Line(
      String id,
      String parent,
      String device,
      HostPath point,
      boolean writable,
      String type,
      String source) {}

  static MountTable read(Path mountinfo) {
    String text = FileErrors.reading(mountinfo, mountinfo, f -> Files.readString(f, ISO_8859_1));
    return new MountTable(text.lines().flatMap(line -> parse(line).stream()).toList());
  }

  /**
   * Returns the mount that {@code path} is on. Follows the mounts from the root, as the kernel
   * does: the lines have no order, and a mount can hide another one below it.
   */
  Optional<Line> find(HostPath path) {
    Optional<Line> here = root();
    for (Optional<Line> next = here; next.isPresent(); next = below(next.get(), path)) {
      here = next;
    }
    return here.or(() -> longest(path));
  }

  private Optional<Line> root() {
    return lines.stream()
        .filter(line -> line.point.value().equals("/"))
        .filter(line -> line.parent.equals(line.id) || !has(line.parent))
        .reduce((earlier, later) -> later);
  }

  private boolean has(String id) {
    return lines.stream().anyMatch(line -> line.id.equals(id));
  }

  private Optional<Line> below(Line mount, HostPath path) {
    return lines.stream()
        .filter(line -> line.parent.equals(mount.id) && line != mount && path.isUnder(line.point))
        .reduce((first, line) -> first.point.isUnder(line.point) ? line : first);
  }

  /**
   * Returns the mount with the longest matching path, for a process in a chroot whose root is not a
   * mount.
   */
  private Optional<Line> longest(HostPath path) {
    return lines.stream()
        .filter(line -> path.isUnder(line.point))
        .reduce((a, b) -> b.point.isUnder(a.point) ? b : a);
  }

  /**
   * Parses a line such as `36 35 98:0 /mnt1 /mnt2 rw,noatime shared:1 - ext3 /dev/root
   * rw,errors=continue`.
   */
  private static Optional<Line> parse(String line) {
    String[] halves = line.split(" - ", 2);
    String[] left = halves[0].split(" ");
    String[] right = halves.length < 2 ? new String[0] : halves[1].split(" ");
    Optional<HostPath> point =
        left.length < 6 ? Optional.empty() : HostPath.read(unescape(left[4]));
    if (point.isEmpty() || !left[2].matches("\\d+:\\d+") || right.length < 2) {
      return Optional.empty();
    }
    boolean readOnly = isReadOnly(left[5]) || right.length > 2 && isReadOnly(right[2]);
    return Optional.of(
        new Line(left[0], left[1], left[2], point.get(), !readOnly, right[0], unescape(right[1])));
  }

  /** Since Linux 6.14 a file system that had an error stays `rw`, and says this beside it. */
  private static boolean isReadOnly(String options) {
    List<String> all = List.of(options.split(","));
    return all.contains("ro") || all.contains("emergency_ro");
  }

  /** Replaces the three octal digits that stand for some characters. */
  private static String unescape(String text) {
    String plain =
        text.replace("\\040", " ")
            .replace("\\011", "\t")
            .replace("\\012", "\n")
            .replace("\\043", "#")
            .replace("\\134", "\\");
    return new String(plain.getBytes(ISO_8859_1), StandardCharsets.UTF_8);
  }
}
