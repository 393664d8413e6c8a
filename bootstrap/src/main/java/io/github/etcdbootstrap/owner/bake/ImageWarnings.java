package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.List;

/** Finds the owner's settings on a card that `bake` leaves alone, although they may do harm. */
public final class ImageWarnings {
  private ImageWarnings() {}

  public static List<String> of(ImageSession session) {
    Host image = session.world().host();
    List<String> warnings = new ArrayList<>();
    ChronySettings.read(file -> image.look(file).content().map(Content::text))
        .warning()
        .ifPresent(warnings::add);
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

  private static String ofFixedAddress(ImageAddresses.Fixed fixed) {
    return "this card has the fixed address %s in %s: before each copy of it boots, write its"
            .formatted(fixed.address(), SafeText.text(fixed.file().value()))
        + " member's address there";
  }
}
