package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.ClusterSpec;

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

  public static Reader onPi(Host host, Seed seed) {
    if (seed.read(Seed.REVISION).isPresent()) {
      return MANAGED_PI;
    }
    boolean hasOwnSeed =
        host.look(Layout.PRIVATE_SEED.child(ClusterSpec.FILE)).is(FileState.Kind.FILE);
    return hasOwnSeed ? BAKED_CARD : STICK;
  }
}
