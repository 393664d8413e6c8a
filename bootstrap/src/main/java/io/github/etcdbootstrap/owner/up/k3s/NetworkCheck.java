package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNetworks;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.NetworkNeeds;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the network of a host without K3s before anything is installed there.
 *
 * @param typed the options with which the owner installs K3s
 * @param nodes the nodes that K3s lists already
 */
public record NetworkCheck(List<String> typed, K3sNodes nodes) {
  /** Returns what would keep K3s from working there. */
  public List<Problem> problems(ReachedHost host) {
    return new NetworkNeeds(
            host.read(NetworkNeeds.ROUTES),
            host.identity().addresses(),
            K3sNetworks.of(options(host)),
            typed,
            !nodes.all().isEmpty())
        .missing().stream().map(host::forOwner).toList();
  }

  /** Returns the options of the host's K3s, beginning with those that count. */
  private List<String> options(ReachedHost host) {
    return Stream.of(
            typed.stream(),
            K3sSettings.read(host).all().stream(),
            nodes.servers().map(K3sNode::options).flatMap(List::stream))
        .flatMap(options -> options)
        .toList();
  }
}
