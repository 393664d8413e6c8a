package io.github.etcdbootstrap.owner.up.settings;

import java.util.Optional;

/**
 * A file, folder or link on a Pi or in a copy.
 *
 * @param path has no link above its last name
 * @param owner user and group, such as `root:root`
 * @param target what a link says
 */
record FileNode(String path, Kind kind, int mode, String owner, Optional<String> target) {
  static final String ROOT = "root:root";

  enum Kind {
    FILE,
    FOLDER,
    LINK,
    /** A pipe or a device. */
    OTHER
  }

  static FileNode of(String path, Kind kind, int mode, String owner) {
    return new FileNode(path, kind, mode, owner, Optional.empty());
  }

  static FileNode link(String path, String target) {
    return new FileNode(path, Kind.LINK, 0777, ROOT, Optional.of(target));
  }

  boolean isFile() {
    return kind == Kind.FILE;
  }

  boolean isFolder() {
    return kind == Kind.FOLDER;
  }

  boolean isLink() {
    return kind == Kind.LINK;
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  FileNode at(String other) {
    return new FileNode(other, kind, mode, owner, target);
  }

  FileNode forRootAlone() {
    return of(path, kind, mode & 0700, ROOT);
  }

  /** Returns true if no user but root can read this file, or enter this folder. */
  boolean isRootsAlone() {
    int permission = isFolder() ? 01 : 04;
    return !isLink()
        && owner.startsWith("root:")
        && (mode & permission) == 0
        && (owner.equals(ROOT) || (mode & permission << 3) == 0);
  }

  boolean hasAccessOf(FileNode other) {
    return mode == other.mode && owner.equals(other.owner);
  }
}
