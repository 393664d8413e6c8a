package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Content;

/**
 * A folder on the owner's machine, such as a seed that is being made. File names contain no
 * slashes.
 */
public interface Folder extends SmallFiles {
  /** The users who can read a file, from the moment it exists. */
  enum Access {
    ALL,
    OWNER_ALONE
  }

  /** Returns the location of the folder, for messages. */
  String place();

  /**
   * Makes the folder and its missing parents. Closes an existing one to other users if {@code
   * access} says so.
   */
  void make(Access access);

  /**
   * Creates a file, complete and synced, unless one with this name exists. Returns whether this
   * call created it.
   */
  boolean add(String name, Content content, Access access);

  /** Replaces a file atomically with a complete and synced one. */
  void replace(String name, Content content, Access access);

  /** Replaces a file unless it already has this content. Returns whether it was replaced. */
  default boolean update(String name, Content content, Access access) {
    boolean isNew = read(name).filter(content::equals).isEmpty();
    if (isNew) {
      replace(name, content, access);
    }
    return isNew;
  }

  /** Removes a file. Does nothing if it is already gone. */
  void remove(String name);

  /**
   * Returns this folder or, if it is on a stick or share, one of the same name in the user's home.
   */
  default Folder onOwnDisk() {
    return this;
  }
}
