package io.github.etcdbootstrap.core.seed;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/**
 * Gives what root creates in a user's folder to that user. A UPS, cron and sudo run commands as
 * root, and the user's next command has to read what they have written.
 */
public final class FolderOwner {
  private static final Integer ROOT = 0;

  private FolderOwner() {}

  /** Gives a file that root has just created the owner and group of the folder that it is in. */
  public static Path inherit(Path created) {
    try {
      Path folder = created.toAbsolutePath().getParent().toRealPath();
      Path file = folder.resolve(created.getFileName());
      Object owner = Files.getAttribute(folder, "unix:uid", NOFOLLOW_LINKS);
      if (!ROOT.equals(owner)
          && ROOT.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS))) {
        Files.setAttribute(file, "unix:uid", owner, NOFOLLOW_LINKS);
        Files.setAttribute(
            file, "unix:gid", Files.getAttribute(folder, "unix:gid"), NOFOLLOW_LINKS);
      }
    } catch (IOException | UnsupportedOperationException e) {
      // FAT has no owners, and a share may forbid the change. The file itself matters more.
    }
    return created;
  }

  /**
   * Creates a folder and those above it. Existing ones keep their owner.
   *
   * @param mode applies to the folder itself
   */
  public static void createFolders(Path folder, FileAttribute<?>... mode) throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    createFolders(folder.toAbsolutePath().getParent());
    try {
      inherit(Files.createDirectory(folder, mode));
    } catch (FileAlreadyExistsException e) {
      // Another thread may have been faster.
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    }
  }
}
