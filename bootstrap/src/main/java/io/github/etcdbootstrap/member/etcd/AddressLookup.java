package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/** Looks up the members' addresses in this machine's resolver and interfaces. */
final class AddressLookup {
  private AddressLookup() {}

  static boolean isThisMachine(Member member) {
    try {
      return NetworkInterface.getByInetAddress(member.address().inet()) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  static Optional<Member> locate(ListedMember member) {
    return member.asMember().or(() -> resolved(member));
  }

  /** Looks up the address of a member that etcd lists by its name in the `domain`. */
  private static Optional<Member> resolved(ListedMember member) {
    try {
      String host = ListedMember.hostOf(member.clientUrls().get(0));
      return IpAddress.read(InetAddress.getByName(host).getHostAddress()).flatMap(member::at);
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
