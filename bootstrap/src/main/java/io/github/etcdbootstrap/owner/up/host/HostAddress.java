package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ipv4Network;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An own address of a host, and the network that it belongs to.
 *
 * @param prefix the length of the network's prefix in bits
 */
public record HostAddress(IpAddress address, String networkInterface, int prefix) {

  /** Reads ADDRESS INTERFACE PREFIX. Without the last two, nothing is known of its network. */
  static Optional<HostAddress> read(String line) {
    String[] words = line.split(" ");
    boolean isWhole = words.length == 3 && words[2].matches("\\d{1,3}");
    return IpAddress.read(words[0])
        .map(
            address ->
                isWhole
                    ? new HostAddress(address, words[1], Integer.parseInt(words[2]))
                    : new HostAddress(address, "", address.isV4() ? 32 : 128));
  }

  /** Returns true if another machine can have this address in the same IPv4 network. */
  public boolean hasInNetwork(IpAddress other) {
    if (!address.isV4() || !other.isV4() || other.equals(address) || prefix > 32) {
      return false;
    }
    // The first address of a network is its name, and the last one reaches all of its machines.
    long offset = Integer.toUnsignedLong(number(other) - first());
    return offset > 0 && offset < (1L << 32 - prefix) - 1;
  }

  /** Returns the addresses that other machines in the same IPv4 network can have. */
  public List<IpAddress> others() {
    int first = first();
    return IntStream.range(1, (1 << 32 - prefix) - 1)
        .mapToObj(number -> IpAddress.ofV4(first + number))
        .filter(other -> !other.equals(address))
        .toList();
  }

  private int first() {
    return new Ipv4Network(number(address), prefix).first();
  }

  @Override
  public String toString() {
    return address + "/" + prefix;
  }

  private static int number(IpAddress any) {
    return ByteBuffer.wrap(any.inet().getAddress()).getInt();
  }
}
