package io.github.etcdbootstrap.core.program;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipFile;

/**
 * Opens the files in this program's JAR. A class loader would first search all of Java's modules.
 */
final class Resources {
  /** The JAR; empty if the program runs from a folder of classes. */
  private static final Optional<ZipFile> JAR = openJar(Program.jarFile());

  private Resources() {}

  private static Optional<ZipFile> openJar(Path jar) {
    return Files.isRegularFile(jar)
        ? Optional.of(Unchecked.of(() -> new ZipFile(jar.toFile())))
        : Optional.empty();
  }

  /** Opens a file by its absolute name, such as `/openrc/etcd-run`. */
  static InputStream open(String name) throws IOException {
    return JAR.isEmpty()
        ? Resources.class.getResourceAsStream(name)
        : JAR.get().getInputStream(JAR.get().getEntry(name.substring(1)));
  }
}
