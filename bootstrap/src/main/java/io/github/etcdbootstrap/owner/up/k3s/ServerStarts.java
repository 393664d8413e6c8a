package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.step.HostChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes that install or start K3s on servers.
 *
 * @param failed for the hosts whose download has failed: these only report that
 */
record ServerStarts(List<HostChange> possible, List<HostChange> failed) {
  static final ServerStarts NONE = new ServerStarts(List.of(), List.of());

  Stream<HostChange> all() {
    return Stream.concat(possible.stream(), failed.stream());
  }

  /**
   * Returns the server that goes first in a first installation. It creates the keys of K3s, which
   * the others have to find in the datastore. One of an earlier run may be doing that already.
   */
  Optional<HostChange> founder() {
    return all()
        .filter(change -> change.host().report().k3s().isInstalled())
        .findFirst()
        .or(() -> possible.stream().findFirst());
  }

  Stream<HostChange> without(List<HostChange> done) {
    return all().filter(change -> !done.contains(change));
  }
}
