package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ipv4Network;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Pi's addresses, and the connections of its etcd to the other members, as its kernel lists them.
 */
public record NetworkVitals(Vitals vitals) {

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** Returns true if it is connected to a member, which still acknowledges what it is sent. */
  public boolean reaches(IpAddress member) {
    return lists(VitalsKey.PEER, member) && !lists(VitalsKey.STALLED_PEER, member);
  }

  private boolean lists(VitalsKey key, IpAddress member) {
    return vitals.values(key).anyMatch(digits(member)::equals);
  }

  /** The kernel prints words of four bytes, and both arm64 and amd64 are little-endian. */
  private static String digits(IpAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.inet().getAddress()).order(ByteOrder.LITTLE_ENDIAN);
    StringBuilder digits = new StringBuilder();
    while (bytes.hasRemaining()) {
      digits.append(HEX.toHexDigits(bytes.getInt()));
    }
    return digits.toString();
  }

  public boolean holds(IpAddress address) {
    return vitals.values(VitalsKey.ADDRESS).anyMatch(own -> own.startsWith(address + "/"));
  }

  public Stream<Ipv4Network> networks() {
    return vitals.values(VitalsKey.ADDRESS).flatMap(own -> Ipv4Network.read(own).stream());
  }

  public Optional<String> interfaceOf(IpAddress address) {
    return vitals.values(VitalsKey.INTERFACE, address.toString()).findFirst();
  }
}
