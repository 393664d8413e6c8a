package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder for files that are only read. It is deleted at the end. */
public final class TemporaryFolder implements AutoCloseable {
  private final Path path;

  public TemporaryFolder() {
    try {
      path = Files.createTempDirectory("etcd-bootstrap-");
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private static HostFailure failure(IOException e) {
    return new HostFailure(
        "cannot create a temporary folder: " + e.getMessage(),
        "check whether the disk of %s is full".formatted(System.getProperty("java.io.tmpdir")));
  }

  public OwnersFolder folder() {
    return OwnersFolder.at(path.toString());
  }

  @Override
  public void close() {
    folder().names().forEach(folder()::remove);
    try {
      Files.delete(path);
    } catch (IOException e) {
      throw failure(e);
    }
  }
}
