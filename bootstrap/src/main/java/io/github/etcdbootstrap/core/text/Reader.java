package io.github.etcdbootstrap.core.text;

/** The place at which a message is read, which decides what can be typed there. */
public enum Reader {
  /** The owner's own machine. */
  LAPTOP,
  /** A Pi that `up` has set up. */
  MANAGED_PI,
  /** A Pi that gets its seed from a stick or a share. Its owner may have no ssh. */
  STICK,
  /** A Pi from `bake`. Its owner may have no ssh, and it prefers its own seed to a stick. */
  BAKED_CARD;

  public boolean isOnPi() {
    return this != LAPTOP;
  }

  /** Returns false if the owner runs the program on each Pi, and may have no ssh. */
  public boolean usesUp() {
    return this == LAPTOP || this == MANAGED_PI;
  }
}
