package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The checksums of large files. Each file is read once per boot, or once per run, and its checksum
 * is stored for later runs.
 */
final class ChecksumCache {
  private static final HostPath FILE = Layout.RUN.child("verified");

  private final AtomicFiles disk;
  private final Sha256sum sha256sum = new Sha256sum();
  private final Path bootId;
  private final ChecksumCacheMode mode;

  /** The stored checksums by path; null until they are needed. */
  private Map<String, Entry> entries;

  private boolean changed;

  ChecksumCache(AtomicFiles disk, Path bootId, ChecksumCacheMode mode) {
    this.disk = disk;
    this.bootId = bootId;
    this.mode = mode;
  }

  /**
   * A stored checksum.
   *
   * @param identity changes whenever the file is written to
   */
  private record Entry(Sha256 sum, String identity) {}

  private static String identity(FileStatus stat) {
    return stat.size() + "," + stat.device() + "," + stat.inode() + "," + stat.changed();
  }

  /** A checksum that is already known or still being computed; empty if there is no such file. */
  private interface Pending {
    Optional<Sha256> sum() throws IOException;
  }

  Map<String, Sha256> of(HostPath folder, List<String> names) {
    // Start all before waiting for the first: a Pi has four processors.
    Map<HostPath, Pending> files = new LinkedHashMap<>();
    names.stream().map(folder::child).forEach(path -> files.put(path, start(path)));
    Map<String, Sha256> sums = new LinkedHashMap<>();
    files.forEach(
        (path, pending) -> {
          try {
            pending.sum().ifPresent(sum -> sums.put(path.name(), sum));
          } catch (IOException e) {
            // A program that the disk cannot read any more counts as missing, so that it is
            // installed again.
            if (!FileErrors.isDiskError(e)) {
              throw FileErrors.of("reading", path, disk.root.at(path), e);
            }
          }
        });
    save();
    return sums;
  }

  private Pending start(HostPath path) {
    Path file = disk.root.at(path);
    try {
      Optional<FileStatus> before = FileStatus.of(file).filter(FileStatus::isFile);
      Optional<Sha256> known = before.flatMap(this::known);
      if (before.isEmpty() || known.isPresent()) {
        return () -> known;
      }
      Sha256sum.Pending reading = sha256sum.start(file);
      return () -> {
        Sha256 sum = reading.get();
        // The checksum is only stored if the file has not changed in the meantime.
        if (FileStatus.of(file).equals(before)) {
          store(path, before.get(), sum);
        }
        return Optional.of(sum);
      };
    } catch (IOException e) {
      return () -> {
        throw e;
      };
    }
  }

  /** Stores checksums that were computed while the files were written. */
  void store(HostPath folder, Map<String, Sha256> sums) {
    sums.forEach(
        (name, sum) -> {
          HostPath path = folder.child(name);
          disk.stat(path).filter(FileStatus::isFile).ifPresent(stat -> store(path, stat, sum));
        });
    save();
  }

  private void store(HostPath path, FileStatus stat, Sha256 sum) {
    Entry entry = new Entry(sum, identity(stat));
    changed |= !entry.equals(entries().put(path.value(), entry));
  }

  /**
   * Returns the checksum of a program that runs, whose file may already be removed. It is only read
   * if its checksum is not known.
   */
  Sha256 ofRunning(Path exe) throws IOException {
    Optional<Sha256> known = known(FileStatus.following(exe));
    return known.isPresent() ? known.get() : sha256sum.start(exe).get();
  }

  /** Returns the stored checksum of this file, even if it was moved. */
  Optional<Sha256> known(FileStatus stat) {
    return entries().values().stream()
        .filter(entry -> entry.identity.equals(identity(stat)))
        .map(Entry::sum)
        .findFirst();
  }

  private Map<String, Entry> entries() {
    if (entries == null) {
      entries = new TreeMap<>();
      if (mode.reads()) {
        load();
      }
    }
    return entries;
  }

  private void load() {
    try {
      String[] lines = Files.readString(disk.root.at(FILE)).split("\n");
      // The checksums count for one boot only, even on a system that keeps /run.
      for (int i = 1; lines[0].equals(boot()) && i < lines.length; i++) {
        String[] fields = lines[i].split(" ", 3);
        entries.put(fields[2], new Entry(new Sha256(fields[0]), fields[1]));
      }
    } catch (IOException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      entries.clear();
    }
  }

  private void save() {
    if (!changed || !mode.writes()) {
      return;
    }
    StringBuilder text = new StringBuilder(boot()).append('\n');
    entries.forEach(
        (path, entry) -> text.append(entry.sum + " " + entry.identity + " " + path + "\n"));
    try {
      disk.write(new NodeFile(FILE, Content.of(text.toString()), Ownership.root(0644)));
      changed = false;
    } catch (HostFailure e) {
      // The run does not need this file. Without it, the next one is slower.
      return;
    }
  }

  private String boot() {
    return FileErrors.ifReadable(bootId, Files::readString).orElse("unknown").strip();
  }
}
