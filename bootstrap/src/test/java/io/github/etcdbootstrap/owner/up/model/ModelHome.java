package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.Cleanup;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files on the owner's machine. They are real, since the program's own code reads them. */
public final class ModelHome {
  private static final Path MEMORY = Path.of("/dev/shm");

  /** The seed flushes each file, which is slow on a disk. */
  private static final Path ROOT =
      Unchecked.of(
          () ->
              Files.isWritable(MEMORY)
                  ? Files.createTempDirectory(MEMORY, "fleet")
                  : Files.createTempDirectory("fleet"));

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(ROOT)));
  }

  private ModelHome() {}

  /** Returns an empty folder, which is deleted when the current case or class ends. */
  public static Path create() {
    Path home = Unchecked.of(() -> Files.createTempDirectory(ROOT, "home"));
    Cleanup.later(() -> TestFolder.remove(home));
    return home;
  }

  /** Copies a folder. Records that name a file in it then name the copy. */
  static void copy(Path from, Path to) {
    for (Path file : below(from)) {
      Path target = to.resolve(from.relativize(file));
      Unchecked.of(() -> Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES));
      if (file.endsWith("restore.yml") || file.endsWith("etcdctl.env")) {
        Unchecked.of(
            () ->
                Files.writeString(
                    target, Files.readString(file).replace(from.toString(), to.toString())));
      }
    }
  }

  /** Returns the contents of all files, by their relative paths. */
  public static Map<String, String> read(Path home) {
    Map<String, String> files = new TreeMap<>();
    for (Path file : below(home)) {
      if (Files.isRegularFile(file)) {
        files.put(
            home.relativize(file).toString(),
            Unchecked.of(() -> Files.readString(file, StandardCharsets.ISO_8859_1)));
      }
    }
    return files;
  }

  public static void delete(Path folder) {
    Stream.concat(below(folder).stream().sorted(Comparator.reverseOrder()), Stream.of(folder))
        .forEach(file -> file.toFile().delete());
  }

  private static List<Path> below(Path folder) {
    try (Stream<Path> files = Unchecked.of(() -> Files.walk(folder))) {
      return files.skip(1).toList();
    }
  }
}
