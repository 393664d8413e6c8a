package io.github.etcdbootstrap.core.port;

/**
 * Spells remedies for one reader.
 *
 * @param seed the option that names the seed, with a space in front, if it is needed
 */
public record OwnersCommands(String seed, Reader reader) {
  public static OwnersCommands onLaptop(String seed) {
    return new OwnersCommands(seed, Reader.LAPTOP);
  }

  public static OwnersCommands onPi(String seed, World world) {
    return new OwnersCommands(seed, Reader.onPi(world.host(), world.seed()));
  }

  public boolean isOnPi() {
    return reader != Reader.LAPTOP;
  }

  /** Returns false if the owner runs the program on each Pi, and may have no ssh. */
  public boolean usesUp() {
    return reader == Reader.LAPTOP || reader == Reader.MANAGED_PI;
  }

  /**
   * Returns a remedy as this reader has to carry it out. Nothing may be appended to its command.
   */
  public String of(ReaderRemedy remedy) {
    String text =
        switch (reader) {
          case LAPTOP -> remedy.laptop();
          case MANAGED_PI -> remedy.managedPi();
          case STICK -> remedy.stick();
          case BAKED_CARD -> remedy.bakedCard();
        };
    return text.replace(ReaderRemedy.SEED, seed);
  }
}
