package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.status.Vitals;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/** The connections between the etcd on a Pi and the other members, as its kernel lists them. */
record PeerConnections(Vitals vitals) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The beginning of an IPv4 address in the kernel's table for IPv6. */
  private static final String MAPPED = "0000000000000000FFFF0000";

  /** Returns true if it is connected to a member, which still acknowledges what it is sent. */
  boolean reaches(IpAddress member) {
    return lists("peer", member) && !lists("stalled-peer", member);
  }

  private boolean lists(String key, IpAddress member) {
    String digits = digits(member);
    return vitals
        .values(key)
        .anyMatch(listed -> listed.equals(digits) || listed.equals(MAPPED + digits));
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
}
