package io.github.etcdbootstrap.owner.card;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An entry of a card's partition table. A Pi's boot code goes by this entry, whatever file system
 * the partition contains.
 *
 * @param type the type as this machine names it, such as 0xc, a GUID, or DOS_FAT_32 on macOS; empty
 *     if it cannot be read
 */
record Partition(int number, Optional<String> type) {
  /** The types of FAT in an MBR, by number and by their names on macOS. */
  private static final Pattern FAT =
      Pattern.compile("(?i)0x0?[146bce]|(DOS|Windows)_FAT_(12|16|16_S|32)");

  private static final Pattern OF_GPT =
      Pattern.compile("\\p{XDigit}{8}-[\\p{XDigit}-]{27}|Microsoft Basic Data");

  /** Returns why a Pi does not boot from this partition, as the end of a sentence about a drive. */
  Optional<String> fault() {
    if (type.filter(OF_GPT.asMatchPredicate()).isPresent()) {
      return Optional.of("has a GUID partition table (GPT), but not every Pi boots from that");
    } else if (type.isPresent() && !FAT.matcher(type.get()).matches()) {
      return Optional.of(
          "is in a partition of the type %s, but a Pi boots from the type FAT32 (0xc)"
              .formatted(type.get()));
    } else if (number != 1) {
      return Optional.of("is partition %d, but a Pi boots from the first one".formatted(number));
    }
    return Optional.empty();
  }
}
