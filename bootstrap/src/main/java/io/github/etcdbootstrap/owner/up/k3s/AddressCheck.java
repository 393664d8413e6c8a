package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Checks the address that K3s' servers share, before anything is changed.
 *
 * @param spec the inventory
 * @param hosts the members that were reached, and those that join
 */
public record AddressCheck(SharedAddress address, ClusterSpec spec, List<ReachedHost> hosts) {

  private static final String ANOTHER =
      "choose a free address in their network, outside the range that your router assigns";

  /**
   * Checks that no member and no agent has the address for itself.
   *
   * @param agents the logins of K3s' agents
   * @throws BadInput if one has
   */
  public void requireNoMachine(Collection<Destination> agents) {
    for (Member member : spec.members()) {
      if (member.address().equals(address.address())) {
        refuse("is the address of " + member.name().value());
      }
    }
    for (ReachedHost host : hosts) {
      if (has(host, address.address())) {
        refuse("is the address of " + host.name());
      }
    }
    if (agents.stream().anyMatch(agent -> agent.host().equals(address.toString()))) {
      refuse("is the address of a K3s agent");
    }
  }

  private static boolean has(ReachedHost host, IpAddress address) {
    return host.identity().addresses().stream().anyMatch(own -> own.address().equals(address));
  }

  /**
   * Checks an address that is new: each host must be able to hold it, and no other machine may have
   * it now.
   *
   * @throws BadInput if that is not so
   */
  public void requireFree() {
    hosts.stream()
        .flatMap(host -> otherNetwork(host).stream())
        .findFirst()
        .ifPresent(network -> refuse("is not in the network of " + network));
    BadInput.throwIfAny(hosts.stream().flatMap(host -> otherKeepalived(host).stream()).toList());
    if (isTaken()) {
      refuse("is already in use by another machine");
    }
  }

  /** Returns the host's network if the address does not belong there; the host never holds it. */
  Optional<String> otherNetwork(ReachedHost host) {
    Optional<IpAddress> own =
        MemberIdentity.likeliest(spec, host.identity()).map(Member::address).or(host::address);
    return host.report().ownAddresses().stream()
        .filter(there -> Optional.of(there.address()).equals(own))
        .filter(there -> !there.hasInNetwork(address.address()))
        .findFirst()
        .map(there -> "%s (%s)".formatted(host.name(), there));
  }

  /** Reports a keepalived that this program has not set up. */
  static Optional<Problem> otherKeepalived(ReachedHost host) {
    return Optional.of(host.report())
        .filter(seen -> seen.k3s().hasOtherKeepalived())
        .map(
            any ->
                host.problem(
                    "already runs keepalived with settings of its own, which this would replace",
                    "remove it there first: rc-service keepalived stop; rc-update del keepalived"));
  }

  /** Returns true if a machine answers at the address that is not one of these hosts. */
  boolean isTaken() {
    // The address may have moved since the hosts were asked.
    return holders(address, hosts).isEmpty()
        && hosts.stream().findFirst().filter(host -> !isFree(host)).isPresent()
        && holders(address, HostTasks.map(hosts, ReachedHost::again)).isEmpty();
  }

  /** Returns the hosts that held the address when they were last looked at. */
  static List<ReachedHost> holders(SharedAddress address, List<ReachedHost> hosts) {
    return hosts.stream()
        .filter(host -> host.report().sharedAddress().equals(Optional.of(address.address())))
        .toList();
  }

  private boolean isFree(ReachedHost host) {
    String card = AddressFiles.networkInterface(host, own -> own.hasInNetwork(address.address()));
    HostCall call = HostScript.ADDRESS.call("is-free", address.toString(), card);
    return host.question("the state of " + address, call).exitCode() == 0;
  }

  private void refuse(String why) {
    throw new BadInput("K3s cannot have the address %s: it %s".formatted(address, why), ANOTHER);
  }
}
