package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.model.IpAddress;
import java.math.BigInteger;

/** An IPv4 or IPv6 address with the prefix length of its network, such as 192.168.7.11/24. */
public record Subnet(IpAddress address, int prefix) {
  static final int WIDEST = 8;

  boolean contains(IpAddress other) {
    return other.isV4() == address.isV4() && network(other).equals(network(address));
  }

  /** Returns the longest prefix that leaves room for a host and its router. */
  int narrowest() {
    return bits() - 2;
  }

  boolean hasRoomForHosts() {
    return prefix >= WIDEST && prefix <= narrowest();
  }

  /** Returns whether the address is that of the network itself, or its broadcast address. */
  boolean isWholeNetwork() {
    BigInteger size = BigInteger.ONE.shiftLeft(bits() - prefix);
    BigInteger host = number(address).mod(size);
    return host.signum() == 0 || address.isV4() && host.add(BigInteger.ONE).equals(size);
  }

  /** Returns the first address for a host in an IPv4 network. */
  IpAddress first() {
    return IpAddress.ofV4(network(address).shiftLeft(bits() - prefix).intValue() + 1);
  }

  /** Returns the netmask of an IPv4 network. */
  IpAddress netmask() {
    return IpAddress.ofV4(-1 << bits() - prefix);
  }

  private int bits() {
    return address.isV4() ? 32 : 128;
  }

  private static BigInteger number(IpAddress address) {
    return new BigInteger(1, address.inet().getAddress());
  }

  /** Returns the bits that all addresses in this network have in common. */
  private BigInteger network(IpAddress other) {
    return number(other).shiftRight(bits() - prefix);
  }

  @Override
  public String toString() {
    return address + "/" + prefix;
  }
}
