package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates and removes the temporary folders of tests. */
public final class TestFolder {
  /**
   * The parent of temporary folders. /tmp may be in memory, and a seed in memory does not count as
   * shared.
   */
  private static final Path PLACE = Path.of("target", "hosts-tests").toAbsolutePath();

  private TestFolder() {}

  public static Path temporary(String name) {
    try {
      Files.createDirectories(PLACE);
      Path folder = Files.createTempDirectory(PLACE, name + "-");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(folder)));
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes a folder if it exists, without following links. */
  public static void remove(Path folder) {
    if (Files.notExists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes a folder a copy of another one. The folder itself stays, since it may be mounted. */
  static void replaceContent(Path from, Path to) {
    String copy =
        "mkdir -p \"$1\" && find \"$1/\" -mindepth 1 -delete && cp -a --sparse=always \"$0/.\" \"$1\"";
    LocalCommand.run(Map.of(), Duration.ofMinutes(5), List.of("sh", "-c", copy, "" + from, "" + to))
        .expect(0);
  }

  public static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
