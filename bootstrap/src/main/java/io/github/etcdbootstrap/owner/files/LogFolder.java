package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The logs of the last runs, in the user's state folder. Only the user can read them. Each kind has
 * its own few places, so that neither `status` nor a good run pushes out one that has failed. A log
 * that cannot be written or read stops nothing.
 *
 * @param seedId ends the name of each file, and tells the logs of one seed from those of others
 */
public record LogFolder(Path folder, String seedId) {
  static final int KEPT = 5;
  static final int LARGEST = 256 * 1024;

  /** The kinds of logs, whose files begin with these names. */
  public enum Kind {
    RUN,
    FAILED,
    /** A run that has ended because of its input, which may be a mere typo. */
    REJECTED,
    STATUS;

    private String prefix() {
      return name().toLowerCase(Locale.ROOT) + "-";
    }
  }

  /** Returns the folder of this user; empty if the user has no home. */
  public static Optional<LogFolder> of(Map<String, String> environment, Folder seed) {
    return UserCache.state(environment)
        .map(state -> new LogFolder(state.resolve("logs"), idOf(seed)));
  }

  private static String idOf(Folder seed) {
    Path place = Path.of(seed.place()).toAbsolutePath().normalize();
    return Content.of(place.toString()).sum().hex().substring(0, 8);
  }

  /** Returns a log whose file is created with its first entry. */
  public LogFile create(Kind kind, Instant now, String heading) {
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    return new LogFile(kind, "%s-%s-%s.log".formatted(time, RandomBytes.hex(2), seedId), heading);
  }

  /** Returns the last log of this kind with this seed. */
  public Optional<String> last(Kind kind) {
    try {
      List<Path> files =
          newestFirst(kind).stream()
              .filter(file -> file.toString().endsWith(seedId + ".log"))
              .toList();
      if (files.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(Content.of(Files.readAllBytes(files.get(0))).text());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private List<Path> newestFirst(Kind kind) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches(kind.prefix() + ".*\\.log"))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  /** Deletes the oldest logs of a kind, so that there is room for one more. */
  private void makeRoom(Kind kind) throws IOException {
    for (Path old : newestFirst(kind).stream().skip(KEPT - 1).toList()) {
      Files.deleteIfExists(old);
    }
  }

  private static FileAttribute<Set<PosixFilePermission>> mode(String letters) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
  }

  /** The log of one run. If it grows too large, it loses the older half of its entries. */
  public final class LogFile {
    private final Kind kind;
    private final String name;
    private final String heading;
    private final Deque<String> entries = new ArrayDeque<>();
    private Optional<Path> file = Optional.empty();
    private boolean isClosed;
    private long size;

    private LogFile(Kind kind, String name, String heading) {
      this.kind = kind;
      this.name = name;
      this.heading = heading + "\n";
    }

    public synchronized void add(String entry) {
      if (isClosed) {
        return;
      }
      try {
        append(file.isPresent() ? file.get() : open(), entry + "\n");
      } catch (IOException | UnsupportedOperationException e) {
        isClosed = true;
      }
    }

    private Path open() throws IOException {
      Files.createDirectories(folder, mode("rwx------"));
      makeRoom(kind);
      Path created = Files.createFile(folder.resolve(kind.prefix() + name), mode("rw-------"));
      Files.writeString(created, heading);
      file = Optional.of(created);
      return created;
    }

    private void append(Path to, String entry) throws IOException {
      entries.add(entry);
      size += Content.of(entry).size();
      if (size <= LARGEST) {
        Files.write(to, Content.of(entry).bytes(), StandardOpenOption.APPEND);
        return;
      }
      while (size > LARGEST / 2) {
        size -= Content.of(entries.remove()).size();
      }
      String rest = heading + "(earlier calls are left out)\n" + String.join("", entries);
      Files.write(to, Content.of(rest).bytes(), StandardOpenOption.TRUNCATE_EXISTING);
    }

    /** Adds a last line, unless no host was called. */
    public synchronized void close(String last) {
      if (file.isPresent()) {
        add(last);
      }
      isClosed = true;
    }

    /** Keeps a closed log among those of another kind, and returns its path if there is one. */
    public synchronized Optional<String> keepAs(Kind other) {
      if (file.isEmpty()) {
        return Optional.empty();
      }
      try {
        makeRoom(other);
        Path kept = Files.move(file.get(), folder.resolve(other.prefix() + name));
        return Optional.of(kept.toString());
      } catch (IOException e) {
        return Optional.empty();
      }
    }
  }
}
