package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Lists path, mode, owner and checksum of each file on a disk. Random values and times are masked,
 * because they differ in each run, and logs and etcd's data are left out.
 */
public final class Manifest {
  private static final Set<Path> LOGS = Set.of(Path.of("var/log"));

  /** The folders whose content comes from etcd. */
  private static final Set<Path> OF_ETCD =
      Set.of(
          Path.of("var/lib/etcd/member"),
          Path.of("var/lib/etcd/aside"),
          Path.of("var/lib/etcd-bootstrap/snapshots"));

  /** Matches the backups that busybox keeps of the lists of accounts. */
  private static final Pattern BACKUP = Pattern.compile("etc/(passwd|shadow|group)-");

  /**
   * Matches random values and times, and the device number of the card, which changes with each
   * boot of a test host.
   */
  private static final Pattern RANDOM =
      Pattern.compile(
          "\\d{8}T\\d{6}Z|\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z|[0-9a-f]{8,}|/dev/block/\\d+:\\d+");

  private static final int LARGEST_TEXT = 1 << 16;

  private final Set<String> lines = new TreeSet<>();

  private Manifest() {}

  public static Manifest of(Path disk) {
    Manifest manifest = new Manifest();
    try {
      Files.walkFileTree(disk, manifest.visitor(disk));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return manifest;
  }

  private SimpleFileVisitor<Path> visitor(Path disk) {
    return new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
          throws IOException {
        Path path = disk.relativize(folder);
        if (LOGS.contains(path)) {
          return FileVisitResult.SKIP_SUBTREE;
        }
        lines.add(line(path, folder));
        return OF_ETCD.contains(path) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
          throws IOException {
        Path path = disk.relativize(file);
        if (!BACKUP.matcher(path.toString()).matches()) {
          lines.add(line(path, file));
        }
        return FileVisitResult.CONTINUE;
      }
    };
  }

  private static String line(Path path, Path file) throws IOException {
    var attributes = Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
    return "/%s %o %s:%s %s"
        .formatted(
            masked(path.toString()),
            attributes.get("mode"),
            attributes.get("uid"),
            attributes.get("gid"),
            content(file));
  }

  private static String content(Path file) throws IOException {
    if (Files.isSymbolicLink(file)) {
      return "→ " + Files.readSymbolicLink(file);
    } else if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return "";
    }
    byte[] bytes = Files.readAllBytes(file);
    if (bytes.length <= LARGEST_TEXT) {
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      bytes = masked(text).getBytes(StandardCharsets.ISO_8859_1);
    }
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return "sum %x".formatted(sum.getValue());
  }

  private static String masked(String text) {
    return RANDOM.matcher(text).replaceAll("DRAWN");
  }

  /** Returns a line for each file that is only here (+) or only there (-). */
  public List<String> differencesFrom(Manifest there) {
    List<String> differences = new ArrayList<>();
    lines.stream()
        .filter(line -> !there.lines.contains(line))
        .forEach(l -> differences.add("+" + l));
    there.lines.stream()
        .filter(line -> !lines.contains(line))
        .forEach(l -> differences.add("-" + l));
    return differences;
  }
}
