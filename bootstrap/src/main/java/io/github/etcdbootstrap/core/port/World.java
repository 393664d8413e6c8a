package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.text.Reader;

/**
 * Everything outside the program that a run reads, changes or waits for.
 *
 * @param host the machine that is being set up
 * @param cluster etcd, on this machine and on the others
 * @param display the same cluster, for what is only shown
 * @param seed the shared folder with the inventory and the certificates
 * @param releases the source of etcd's programs
 * @param certificates the checks of this host's certificates
 * @param report tells the owner what the run is doing
 * @param clock the time, and waiting
 */
public record World(
    Host host,
    Cluster cluster,
    ClusterDisplay display,
    Seed seed,
    Releases releases,
    Certificates certificates,
    Report report,
    Clock clock) {
  /** Returns who reads the messages of a run on a Pi. */
  public static Reader readerOn(Host host, Seed seed) {
    if (seed.read(Seed.REVISION).isPresent()) {
      return Reader.MANAGED_PI;
    }
    boolean hasOwnSeed =
        host.look(Layout.PRIVATE_SEED.child(ClusterSpec.FILE)).is(FileState.Kind.FILE);
    return hasOwnSeed ? Reader.BAKED_CARD : Reader.STICK;
  }
}
