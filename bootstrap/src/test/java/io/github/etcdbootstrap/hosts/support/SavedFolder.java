package io.github.etcdbootstrap.hosts.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The files of a cluster that one test sets up, and the tests in all JVMs copy. */
final class SavedFolder {
  /** An older cluster would have missed its hourly jobs, which `up` and `status` report. */
  private static final Duration MAX_AGE = Duration.ofMinutes(45);

  /** A file lock excludes only other processes, so the threads of this one share an instance. */
  private static final Map<String, SavedFolder> BY_NAME = new ConcurrentHashMap<>();

  private final Path folder;
  private final Path complete;

  private SavedFolder(String name) {
    folder = Path.of("target", "saved-clusters", name);
    complete = folder.resolve("complete");
  }

  static SavedFolder named(String name) {
    return BY_NAME.computeIfAbsent(name, SavedFolder::new);
  }

  /** Fills the folder unless it is current, and then reads it. Other tests wait meanwhile. */
  synchronized void use(Consumer<Path> fill, Consumer<Path> read) {
    try (FileChannel lock =
        FileChannel.open(Files.createDirectories(folder).resolve("lock"), CREATE, WRITE)) {
      lock.lock();
      if (!isCurrent()) {
        Files.deleteIfExists(complete);
        fill.accept(folder);
        Files.writeString(complete, Laptop.JAR.toString());
      }
      read.accept(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the files are recent, and were made with this JAR and these fixtures. */
  private boolean isCurrent() throws IOException {
    if (Files.notExists(complete) || !Files.readString(complete).equals(Laptop.JAR.toString())) {
      return false;
    }
    List<String> findChanged =
        List.of("find", Laptop.JAR.toString(), "../test-fixtures", "-newer", complete.toString());
    return Files.getLastModifiedTime(complete).toInstant().isAfter(Instant.now().minus(MAX_AGE))
        && LocalCommand.run(Map.of(), Duration.ofMinutes(1), findChanged).expect(0).out().isEmpty();
  }
}
