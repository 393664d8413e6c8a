package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds out which file system a path is on, and which disks that uses, from /sys. */
final class Mounts {
  /**
   * The files that may contain a disk's serial number. The shell script etcd-run tries them in the
   * same order, because both must find the same serial.
   */
  static final List<String> SERIALS =
      List.of("device/cid", "device/wwid", "device/serial", "serial", "wwid");

  private static final int MAX_DEPTH = 8;
  private static final int TYPE = 0170000;
  private static final int BLOCK_DEVICE = 0060000;

  private final HostRoot root;
  private final Path sys;
  private final MountTable table;

  /** The device numbers of the disks, each with its folder in /sys if it has one. */
  private final Map<String, Optional<Path>> disks = new TreeMap<>();

  private Mounts(HostRoot root, Path sys, MountTable table) {
    this.root = root;
    this.sys = sys;
    this.table = table;
  }

  static Host.Mount of(HostPath path, HostRoot root, Path mountinfo, Path sys) {
    MountTable table = MountTable.read(mountinfo);
    Path nearest = root.nearest(path);
    MountTable.Line line =
        table
            .find(root.pathOf(nearest))
            .orElseThrow(
                () ->
                    new HostFailure(
                        mountinfo + " has no mount for " + path,
                        "check that /proc is mounted, and that `mount` lists the disk of that folder; then run again"));
    Mounts mounts = new Mounts(root, sys, table);
    mounts.add(line, 0);
    Optional<Path> serial = mounts.serialFile();
    return new Host.Mount(
        line.point(),
        isOverMemory(line, mountinfo) ? "tmpfs" : line.type(),
        line.writable(),
        mounts.disks.keySet(),
        serial.map(Mounts::firstLine).orElse("unknown"),
        serial.map(Path::toString).orElse("unknown"),
        nearest.toFile().getUsableSpace());
  }

  /**
   * Returns whether the root is an overlay that keeps all changes in memory, as this kernel option
   * of Alpine does.
   */
  private static boolean isOverMemory(MountTable.Line line, Path mountinfo) {
    return line.type().equals("overlay")
        && List.of(firstLine(mountinfo.resolveSibling("../cmdline")).split(" "))
            .contains("overlaytmpfs=yes");
  }

  /** Returns the file in /sys with the disk's serial number; empty if there are several disks. */
  private Optional<Path> serialFile() {
    return disks.values().stream()
        .filter(disk -> disks.size() == 1)
        .flatMap(Optional::stream)
        .flatMap(disk -> SERIALS.stream().map(disk::resolve))
        .filter(file -> !firstLine(file).isEmpty())
        .findFirst();
  }

  private void add(MountTable.Line mount, int depth) {
    String device =
        mount.device().startsWith("0:")
            ? deviceOf(mount.source()).orElse(mount.device())
            : mount.device();
    Optional<Path> folder = realPath(sys.resolve("dev/block").resolve(device));
    if (folder.isPresent()) {
      addDisk(folder.get(), device, depth);
    } else {
      disks.put(device, Optional.empty());
    }
  }

  private void addDisk(Path folder, String device, int depth) {
    Path disk = Files.exists(folder.resolve("partition")) ? folder.getParent() : folder;
    String number = firstLine(disk.resolve("dev"));
    if (depth < MAX_DEPTH && (addSlaves(disk, depth) || addBacking(disk, depth))) {
      return;
    }
    disks.put(number.isEmpty() ? device : number, Optional.of(disk));
  }

  /** Adds the disks below a device of LVM, LUKS or RAID. Returns whether there are any. */
  private boolean addSlaves(Path disk, int depth) {
    Path folder = disk.resolve("slaves");
    List<Path> slaves =
        FileErrors.reading(folder, folder, HostFolders::names).stream()
            .flatMap(name -> realPath(folder.resolve(name)).stream())
            .toList();
    slaves.forEach(slave -> addDisk(slave, firstLine(slave.resolve("dev")), depth + 1));
    return !slaves.isEmpty();
  }

  /** Adds the disk that contains the file of a loop device. Returns whether there is one. */
  private boolean addBacking(Path disk, int depth) {
    Optional<MountTable.Line> mount =
        HostPath.read(firstLine(disk.resolve("loop/backing_file")))
            .filter(this::isVisible)
            .flatMap(table::find);
    mount.ifPresent(line -> add(line, depth + 1));
    return mount.isPresent();
  }

  /**
   * Returns whether the kernel's path for this file is valid here. A file in another mount
   * namespace has a path of that namespace.
   */
  private boolean isVisible(HostPath file) {
    return file.value().endsWith(Processes.DELETED) || Files.isRegularFile(root.follow(file));
  }

  /**
   * Returns the device number of a file system's source. File systems like Btrfs have a number of
   * their own, but name a device as their source.
   */
  private Optional<String> deviceOf(String source) {
    if (!source.startsWith("/dev/")) {
      return Optional.empty();
    }
    try {
      Map<String, Object> node =
          Files.readAttributes(root.follow(HostPath.of(source)), "unix:mode,rdev");
      long number = (Long) node.get("rdev");
      boolean isDisk = ((Integer) node.get("mode") & TYPE) == BLOCK_DEVICE;
      return isDisk ? Optional.of(major(number) + ":" + minor(number)) : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static long major(long device) {
    return (device >> 8 & 0xfff) | (device >> 32 & 0xfffff000L);
  }

  private static long minor(long device) {
    return (device & 0xff) | (device >> 12 & 0xffffff00L);
  }

  private static Optional<Path> realPath(Path path) {
    return FileErrors.ifReadable(path, Path::toRealPath);
  }

  /**
   * Returns the first line without spaces around it, like the shell's `read`; empty if the file
   * cannot be read.
   */
  private static String firstLine(Path file) {
    byte[] bytes = FileErrors.ifReadable(file, Files::readAllBytes).orElse(new byte[0]);
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.lines().findFirst().orElse("").replace("\0", "").strip();
  }
}
