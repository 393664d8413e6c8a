package io.github.etcdbootstrap.owner.card;

import java.util.List;

/** A card that is mounted on the owner's machine, and that `card` may write to. */
public sealed interface MountedCard permits BootMedium, BlankCard {
  /** Returns the folder where the card is mounted. */
  String place();

  /** Returns a line by which the owner tells this card from others. */
  String describe();

  /** Returns the card numbers for which the card has already been prepared. */
  List<String> numbers();
}
