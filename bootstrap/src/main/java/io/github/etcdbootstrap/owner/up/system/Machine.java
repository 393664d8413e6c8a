package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.Optional;

/**
 * A machine of the cluster.
 *
 * @param isMember false for an agent of K3s, which has no etcd
 * @param node the name by which K3s lists it; empty if K3s does not run there
 * @param isK3sSick true if it has a node whose K3s was down or silent when it was asked last
 */
record Machine(ReachedHost host, boolean isMember, Optional<String> node, boolean isK3sSick) {
  Machine(ReachedHost host, boolean isMember, Optional<String> node) {
    this(host, isMember, node, false);
  }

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

  /** Returns whether it cannot end its pods, and may be cured by a reboot. */
  boolean isSick() {
    return isDown() || isK3sSick;
  }

  Machine withK3s(K3sState state) {
    return new Machine(host, isMember, node, node.isPresent() && !state.isUp());
  }

  Optional<String> cardId() {
    return host.report().cardId();
  }

  HostFailure failure(String cause, String remedy) {
    return failure(cause, Remedy.of(remedy));
  }

  HostFailure failure(String cause, Remedy remedy) {
    return new HostFailure(host.problem(cause, remedy));
  }

  Machine with(ReachedHost other) {
    return new Machine(other, isMember, node, isK3sSick);
  }

  /** Returns whether the owner has named this machine or its node. */
  boolean isNamedIn(SystemRequest request) {
    return request.isOnlyAbout(host)
        || request.only().flatMap(typed -> node.filter(typed.host()::equalsIgnoreCase)).isPresent();
  }
}
