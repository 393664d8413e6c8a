package io.github.etcdbootstrap.core.program;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.ZipFile;

/**
 * Opens the files in this program's JAR. A class loader would first search all of Java's modules.
 */
final class Resources {
  private static final Optional<ZipFile> JAR = Program.openJar();

  private Resources() {}

  /** Opens a file by its absolute name, such as `/openrc/etcd-run`. */
  static InputStream open(String name) throws IOException {
    return JAR.isEmpty()
        ? Resources.class.getResourceAsStream(name)
        : JAR.get().getInputStream(JAR.get().getEntry(name.substring(1)));
  }
}
