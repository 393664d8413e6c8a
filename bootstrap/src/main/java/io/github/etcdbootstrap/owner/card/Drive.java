package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The file system that is mounted in a folder of the owner's machine.
 *
 * @param format {@link #FAT}, {@link #EXFAT}, {@link #UNKNOWN}, or the system's name for another
 * @param partition its entry in the partition table; empty if it is not in a partition
 * @param partitions the number of partitions on its disk
 * @param size its size in bytes
 * @param isInternal true if its disk is built into this machine. A card in a built-in reader is not
 */
record Drive(
    Path folder,
    String format,
    String label,
    Optional<Partition> partition,
    int partitions,
    long size,
    boolean isReadOnly,
    boolean isInternal) {
  static final String FAT = "FAT";
  static final String EXFAT = "exFAT";

  /** The format of a drive in WSL about which Windows gives no answer. */
  static final String UNKNOWN = "";

  static final String ERASE =
      "if it is the Pi's card or SSD, and you need nothing on it, choose Erase in Raspberry Pi"
          + " Imager, and plug it back in";

  /** Returns why a Pi does not boot from this drive, whatever files it has. */
  Optional<Problem> bootProblem() {
    if (!format.equals(FAT)) {
      return problem("has the format %s, but a Pi boots from FAT32".formatted(format), ERASE);
    }
    Optional<String> fault = partition.flatMap(Partition::fault);
    if (fault.isPresent()) {
      return problem(fault.get(), ERASE);
    } else if (label.equalsIgnoreCase("boot")) {
      // The firmware takes the label for Alpine's folder `boot`: raspberrypi/firmware#1529.
      return problem(
          "has the label %s, with which a Pi does not find Alpine's kernel".formatted(label),
          "rename the card in your file manager, for example to ALPINE, and plug it back in");
    }
    return Optional.empty();
  }

  /** Returns a problem if this is a disk of this machine. Nobody is told to erase that. */
  Optional<Problem> internalProblem() {
    if (!isInternal) {
      return Optional.empty();
    }
    return problem(
        "is on a disk that is built into this machine",
        "plug in the Pi's card, or connect its SSD by USB");
  }

  /** Returns a problem if it shares its disk, all of which `up` erases without a question. */
  Optional<Problem> sharingProblem() {
    if (partitions <= 1) {
      return Optional.empty();
    }
    return problem("is only one of %d partitions on its disk".formatted(partitions), ERASE);
  }

  /** Returns a problem whose cause begins with this drive. */
  Optional<Problem> problem(String what, String remedy) {
    return Optional.of(new Problem(describe() + " " + what, remedy));
  }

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
