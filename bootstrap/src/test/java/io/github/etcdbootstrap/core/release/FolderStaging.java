package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Staging;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A staging folder without any safety, to see what is written to it.
 *
 * @param written the names of all files that were ever written
 */
record FolderStaging(Path folder, Set<String> written) implements Staging {
  FolderStaging(Path folder) {
    this(folder, new TreeSet<>());
  }

  TreeMap<String, String> files() throws IOException {
    TreeMap<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.toList()) {
        files.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return files;
  }

  void clear() {
    written.forEach(this::remove);
  }

  @Override
  public OutputStream append(String name) {
    written.add(name);
    return quietly(
        () ->
            Files.newOutputStream(
                folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  @Override
  public InputStream open(String name) throws IOException {
    return Files.newInputStream(folder.resolve(name));
  }

  @Override
  public Supplier<Sha256> checksum(String name) {
    return () -> Sha256.of(quietly(() -> Files.readAllBytes(folder.resolve(name))));
  }

  @Override
  public void remove(String name) {
    quietly(() -> Files.deleteIfExists(folder.resolve(name)));
  }

  @Override
  public void note(String name, Content content) {
    quietly(() -> Files.write(folder.resolve(name), content.bytes()));
  }

  @Override
  public void commit() {
    throw new IllegalStateException("a download commits nothing");
  }

  @Override
  public void close() {}

  private interface Work<T> {
    T run() throws IOException;
  }

  private static <T> T quietly(Work<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
