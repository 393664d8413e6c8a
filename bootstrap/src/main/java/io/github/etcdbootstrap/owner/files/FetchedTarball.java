package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.host.AtomicFiles;
import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostRoot;
import io.github.etcdbootstrap.core.host.StagingFolder;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Downloads a release's tarball into a seed or a cache. The file appears only when it is complete.
 */
public final class FetchedTarball {
  private FetchedTarball() {}

  /** Writes a file to the folder that it is given. */
  public interface Download<E extends Exception> {
    void into(Staging staging) throws E;
  }

  /**
   * Downloads a tarball.
   *
   * @param name its file name in the folder
   * @param download writes a file of this name to the folder that it is given
   */
  public static <E extends Exception> void into(String folder, String name, Download<E> download)
      throws E {
    AtomicFiles files = new AtomicFiles(new HostRoot(Path.of(folder)));
    Path kept = Path.of(folder, name);
    try (StagingFolder staging = new StagingFolder(HostPath.of("/fetched"), files)) {
      FolderOwner.inherit(staging.file(name).getParent());
      download.into(staging);
      FileErrors.doing(
          "writing",
          kept,
          kept,
          to ->
              Files.move(
                  FolderOwner.inherit(staging.file(name)), to, StandardCopyOption.ATOMIC_MOVE));
    }
  }
}
