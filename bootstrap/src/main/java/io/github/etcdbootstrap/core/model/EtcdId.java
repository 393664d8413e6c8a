package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * The ID of a member or of a cluster, printed in hexadecimal as etcdctl does.
 *
 * <p>etcd computes the IDs itself (server/etcdserver/api/membership: member.go and cluster.go). A
 * founder's ID is made from the SHA-1 of its sorted and joined peer URLs and the token: it is the
 * first 8 bytes. The ID of the cluster is made from the founders' IDs, in ascending order, in the
 * same way.
 */
public record EtcdId(long value) implements Comparable<EtcdId> {
  /** An ID that no member has (etcd's raft: None). */
  public static final EtcdId NOBODY = new EtcdId(0);

  public static EtcdId parse(String hex) {
    try {
      return new EtcdId(Long.parseUnsignedLong(hex, 16));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("not an ID in hex: " + hex, e);
    }
  }

  public static EtcdId ofFounder(String peerUrl, String token) {
    return firstBytes(sha1().digest((peerUrl + token).getBytes(StandardCharsets.UTF_8)));
  }

  public static EtcdId ofCluster(List<EtcdId> founders) {
    MessageDigest digest = sha1();
    founders.stream()
        .sorted()
        .forEach(id -> digest.update(ByteBuffer.allocate(Long.BYTES).putLong(id.value).array()));
    return firstBytes(digest.digest());
  }

  private static EtcdId firstBytes(byte[] sum) {
    return new EtcdId(ByteBuffer.wrap(sum).getLong());
  }

  private static MessageDigest sha1() {
    return Unchecked.of(() -> MessageDigest.getInstance("SHA-1"));
  }

  @Override
  public int compareTo(EtcdId other) {
    return Long.compareUnsigned(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
