package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.host.HostAddress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files by which a K3s server takes part in sharing an address. */
public record AddressFiles(SharedAddress address, ClusterSpec spec) {
  private static final HostPath KEEPALIVED = SharedAddress.CHECK.parent().child("keepalived.conf");
  private static final HostPath SERVICE_CONF = HostPath.of("/etc/conf.d/keepalived");
  private static final int HIGHEST_PRIORITY = 200;
  private static final int LAST_OCTET = 0xFF;

  /** The setting of K3s. A new server has it before K3s starts there, and needs no restart. */
  static NodeFile settings(SharedAddress address) {
    return new NodeFile(SharedAddress.K3S_SETTINGS, address.k3sSettings(), Ownership.root(0644));
  }

  /** Returns what has to be there before keepalived starts. */
  List<NodeFile> first(ReachedHost host) {
    return lacking(host, first());
  }

  private Stream<NodeFile> first() {
    Content check = Program.resource("/sh/bin/k3s-ready").replace("@ADDRESS@", address.toString());
    NodeFile script = new NodeFile(SharedAddress.CHECK, check, Ownership.root(0755));
    Content service = Program.resource("/openrc/keepalived.confd");
    return Stream.of(
        settings(address), script, new NodeFile(SERVICE_CONF, service, Ownership.root(0644)));
  }

  /** Returns the settings of keepalived. */
  List<NodeFile> last(ReachedHost host, Member self) {
    String card = networkInterface(host, own -> own.address().equals(self.address()));
    return lacking(host, Stream.of(last(self, card)));
  }

  private NodeFile last(Member self, String networkInterface) {
    return new NodeFile(KEEPALIVED, keepalived(self, networkInterface), Ownership.root(0644));
  }

  public List<NodeFile> all(Member self, String networkInterface) {
    return Stream.concat(first(), Stream.of(last(self, networkInterface))).toList();
  }

  /** Returns true if the host lacks none of these files. */
  boolean areOn(ReachedHost host, Member self) {
    return first(host).isEmpty() && last(host, self).isEmpty();
  }

  private static List<NodeFile> lacking(ReachedHost host, Stream<NodeFile> files) {
    return files.filter(file -> !host.report().has(file)).toList();
  }

  /** The first member of the inventory that is ready takes the address if nobody holds it. */
  private Content keepalived(Member self, String networkInterface) {
    int last = address.address().inet().getAddress()[3] & LAST_OCTET;
    int priority = HIGHEST_PRIORITY - spec.members().indexOf(self);
    return Program.resource("/conf/keepalived.conf")
        .replace("@INTERFACE@", networkInterface)
        .replace("@PRIORITY@", Integer.toString(priority))
        .replace("@ROUTER@", Integer.toString(Math.max(1, last)))
        .replace("@PEERS@", peers(self))
        .replace("@ADDRESS@", address.toString());
  }

  /**
   * Returns the other members, to which keepalived sends its messages. The setting for the host's
   * own address is left out on purpose: before 2.3.3, keepalived would give up if that address came
   * after its start, as by DHCP after a power cut.
   */
  private String peers(Member self) {
    String others =
        spec.members().stream()
            .filter(member -> !member.equals(self))
            .map(member -> "    %s\n".formatted(member.address()))
            .collect(Collectors.joining());
    return others.isEmpty() ? "" : "unicast_peer {\n%s  }".formatted(others);
  }

  static String networkInterface(ReachedHost host, Predicate<HostAddress> which) {
    return host.report().ownAddresses().stream()
        .filter(which)
        .map(HostAddress::networkInterface)
        .findFirst()
        .orElse("eth0");
  }
}
