package io.github.etcdbootstrap.core.model;

/**
 * The size of a member's database file, and the part of it that is in use. The file never shrinks
 * by itself.
 *
 * @param file in bytes
 * @param inUse in bytes
 */
public record DatabaseSize(long file, long inUse) {
  private static final long WORTH_IT = 50_000_000;

  /**
   * Returns whether defragmenting is worth it. Smaller amounts of free space come and go by
   * themselves. The script etcd-defrag has the same rule.
   */
  public boolean isWorthShrinking() {
    long free = file - inUse;
    return free > WORTH_IT && free > inUse;
  }

  /**
   * Returns whether the database has room for more data under this quota, once it is defragmented.
   */
  public boolean fits(long quota) {
    return inUse < quota / 10 * 9;
  }

  /** Returns whether the file has reached 90 % of this quota. */
  public boolean isNear(long quota) {
    return file >= quota / 10 * 9;
  }
}
