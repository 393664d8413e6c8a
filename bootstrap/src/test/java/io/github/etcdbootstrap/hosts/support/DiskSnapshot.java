package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Every file and folder on a disk with its attributes. One of them is the ctime, which shows any
 * change because nobody can set it.
 */
public final class DiskSnapshot {
  private static final String ATTRIBUTES =
      "unix:ino,mode,uid,gid,nlink,size,lastModifiedTime,ctime";
  private static final Path LOGS = Path.of("var/log");
  private static final Path DATA = Path.of("var/lib/etcd");

  private final Map<Path, String> files = new TreeMap<>();

  private DiskSnapshot() {}

  /** Reads a whole folder. */
  public static DiskSnapshot of(Path folder) {
    return of(folder, Set.of());
  }

  /** Reads the disk of a host without its logs. */
  static DiskSnapshot ofAllButLogs(Path disk) {
    return of(disk, Set.of(LOGS));
  }

  /**
   * Reads the disk of a host without its logs and without etcd's data, which a running etcd
   * changes.
   */
  public static DiskSnapshot ofAllButLogsAndData(Path disk) {
    return of(disk, Set.of(LOGS, DATA));
  }

  /** Reads the same files, but only their content, mode and owner, not their times and inodes. */
  public static DiskSnapshot ofContents(Path disk) {
    return of(disk, Set.of(LOGS, DATA), DiskSnapshot::content);
  }

  /** Reads content, mode and owner of all files, including logs and data. */
  public static DiskSnapshot ofAllContents(Path disk) {
    return of(disk, Set.of(), DiskSnapshot::content);
  }

  private static DiskSnapshot of(Path root, Set<Path> leftOut) {
    return of(root, leftOut, DiskSnapshot::attributes);
  }

  /** Describes a file in a line of text. */
  private interface Look {
    String at(Path file) throws IOException;
  }

  private static DiskSnapshot of(Path root, Set<Path> leftOut, Look look) {
    DiskSnapshot snapshot = new DiskSnapshot();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        Path path = root.relativize(file);
        if (leftOut.stream().noneMatch(path::startsWith)) {
          snapshot.files.put(path, look.at(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return snapshot;
  }

  private static String attributes(Path file) throws IOException {
    Map<String, Object> attributes =
        Files.readAttributes(file, ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
    return new TreeMap<>(attributes).toString();
  }

  private static String content(Path file) throws IOException {
    var attributes = Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
    String content = "";
    if (Files.isSymbolicLink(file)) {
      content = " → " + Files.readSymbolicLink(file);
    } else if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      byte[] bytes = Files.readAllBytes(file);
      CRC32 sum = new CRC32();
      sum.update(bytes);
      content = " %d bytes, sum %x".formatted(bytes.length, sum.getValue());
    }
    return new TreeMap<>(attributes) + content;
  }

  /** Returns the paths that are new, gone or changed. */
  Set<Path> changedSince(DiskSnapshot before) {
    Set<Path> paths = new TreeSet<>(before.files.keySet());
    paths.addAll(files.keySet());
    paths.removeIf(path -> Objects.equals(before.files.get(path), files.get(path)));
    return paths;
  }

  /** Returns a line for each path that is new, gone or changed. */
  public List<String> changesSince(DiskSnapshot before) {
    List<String> changes = new ArrayList<>();
    for (Path path : changedSince(before)) {
      String was = before.files.getOrDefault(path, "not there");
      String is = files.getOrDefault(path, "not there");
      changes.add("/" + path + ": " + was + " → " + is);
    }
    return changes;
  }
}
