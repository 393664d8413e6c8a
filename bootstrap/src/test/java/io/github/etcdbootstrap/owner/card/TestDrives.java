package io.github.etcdbootstrap.owner.card;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Lets ordinary folders stand for mounted drives. */
public final class TestDrives {
  static final long CARD = 31_900_000_000L;

  private final Path root;
  private final Map<Path, Drive> drives = new HashMap<>();

  public TestDrives(Path root) {
    this.root = root;
  }

  /** Mounts a card as it is sold. */
  public BlankCard blank(String place) throws IOException {
    return (BlankCard) cards().at(mount(place, Drive.FAT, "", 1, CARD, false).toString());
  }

  Path mount(String place, String format, String label, int partitions, long size, boolean isLocked)
      throws IOException {
    Path folder = Files.createDirectories(root.resolve(place));
    drives.put(
        folder,
        new Drive(folder, format, label, Optional.empty(), partitions, size, isLocked, false));
    return folder;
  }

  /** Mounts the only partition of a card. */
  Path mount(String place, String format, String label, Partition partition) throws IOException {
    Path folder = Files.createDirectories(root.resolve(place));
    drives.put(
        folder, new Drive(folder, format, label, Optional.of(partition), 1, CARD, false, false));
    return folder;
  }

  /** Mounts a partition of a disk that is built into the laptop. */
  Path mountInternal(String place, String format) throws IOException {
    Path folder = Files.createDirectories(root.resolve(place));
    drives.put(folder, new Drive(folder, format, "", Optional.empty(), 1, CARD, false, true));
    return folder;
  }

  void unmountAll() {
    drives.clear();
  }

  public MountedCards cards() {
    return new MountedCards(root, folder -> Optional.ofNullable(drives.get(folder)));
  }
}
