package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what `bake` leaves alone on a card, although it may do harm. */
public final class ImageWarnings {
  /** etcd's log, and the small files that the first run writes. */
  private static final long ROOM_FOR_FIRST_BOOT = Layout.ROOM_FOR_WAL + (1 << 20);

  private ImageWarnings() {}

  public static List<String> of(ImageSession session) {
    Host image = session.world().host();
    List<String> warnings = new ArrayList<>();
    ChronySettings.read(file -> image.look(file).content().map(Content::text))
        .warning()
        .ifPresent(warnings::add);
    tooSmall(image.mount(session.config().dataDir())).ifPresent(warnings::add);
    if (!session.request().isNamed()) {
      ImageAddresses addresses = new ImageAddresses(image);
      session.config().members().stream()
          .flatMap(member -> addresses.inPlaceOf(member.address()).stream())
          .findFirst()
          .map(ImageWarnings::ofFixedAddress)
          .ifPresent(warnings::add);
    }
    return warnings;
  }

  /** An image is often built only a little larger than its files. */
  static Optional<String> tooSmall(Host.Mount disk) {
    if (disk.freeBytes() >= ROOM_FOR_FIRST_BOOT) {
      return Optional.empty();
    }
    return Optional.of(
        "the file system at %s of this card is too small for the first boot: %s\n%s"
            .formatted(
                disk.point(),
                disk.describeShortage(ROOM_FOR_FIRST_BOOT),
                MessageText.toDo(
                    "grow it to the size of the card, unless the first boot does that, or mounts another disk for etcd; see docs/bake.md")));
  }

  private static String ofFixedAddress(ImageAddresses.Fixed fixed) {
    return "this card has the fixed address %s in %s: before each copy of it boots, write its"
            .formatted(fixed.address(), SafeText.text(fixed.file().value()))
        + " member's address there";
  }
}
