package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.text.SafeText;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The file system that is mounted in a folder of the owner's machine.
 *
 * @param format {@link #FAT}, {@link #EXFAT}, {@link #UNKNOWN}, or the system's name for another
 * @param partitions the number of partitions on its disk
 * @param size its size in bytes
 */
record Drive(
    Path folder, String format, String label, int partitions, long size, boolean isReadOnly) {
  static final String FAT = "FAT";
  static final String EXFAT = "exFAT";

  /** The format of a drive in WSL about which Windows gives no answer. */
  static final String UNKNOWN = "";

  /** Returns whether cards are sold with this format. */
  boolean mayBeCard() {
    return format.equals(FAT) || format.equals(EXFAT);
  }

  /** Returns the folder with the label and the size, such as: /mnt/d (CAMERA, 31.9 GB). */
  String describe() {
    String name =
        label.isEmpty() || folder.toString().endsWith("/" + label)
            ? ""
            : SafeText.text(label) + ", ";
    return String.format(Locale.ROOT, "%s (%s%.1f GB)", folder, name, size / 1e9);
  }
}
