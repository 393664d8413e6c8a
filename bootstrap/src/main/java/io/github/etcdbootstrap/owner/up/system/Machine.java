package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.Optional;

/**
 * A machine of the cluster.
 *
 * @param isMember false for an agent of K3s, which has no etcd
 * @param node the name by which K3s lists it; empty if K3s does not run there
 */
record Machine(ReachedHost host, boolean isMember, Optional<String> node) {
  String name() {
    return host.name();
  }

  Destination destination() {
    return host.destination();
  }

  /** Returns whether it is a member whose etcd was not healthy when it was asked last. */
  boolean isDown() {
    return isMember && !host.report().isHealthy();
  }

  Optional<String> cardId() {
    return host.report().value("card-id").filter(id -> id.matches("[0-9a-f]{12}"));
  }

  HostFailure failure(String cause, String remedy) {
    return new HostFailure(host.problem(cause, remedy));
  }

  Machine with(ReachedHost other) {
    return new Machine(other, isMember, node);
  }

  /** Returns whether the owner may have meant it by this name, address or login. */
  boolean isMeantBy(Destination typed) {
    return typed.host().equalsIgnoreCase(name())
        || typed.host().equals(destination().host())
        || node.filter(typed.host()::equalsIgnoreCase).isPresent();
  }
}
