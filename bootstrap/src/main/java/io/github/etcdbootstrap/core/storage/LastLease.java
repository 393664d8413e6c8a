package io.github.etcdbootstrap.core.storage;

import io.github.etcdbootstrap.core.text.ProtoMessage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds out when K3s last wrote to a database. Each of its nodes renews a lease every ten seconds,
 * and stores the time in it. etcd itself stores no times.
 */
public final class LastLease {

  /** The bytes in front of an object that Kubernetes stores as protobuf. */
  private static final int MAGIC = "k8s\0".length();

  private LastLease() {}

  /**
   * Returns when the newest lease was renewed; empty if there is none, which does not mean that the
   * database is damaged.
   */
  public static Optional<Instant> in(Path database) {
    return LastChange.in(database, "/registry/leases/", LastLease::renewTime);
  }

  /**
   * Returns when a lease was renewed, as Kubernetes stores it: an Unknown contains the Lease, which
   * contains its LeaseSpec, which contains `renewTime`.
   */
  public static Optional<Instant> renewTime(ByteBuffer lease) {
    return Optional.of(lease)
        .filter(object -> object.remaining() > MAGIC)
        .flatMap(object -> ProtoMessage.of(object.position(MAGIC)))
        .flatMap(unknown -> ProtoMessage.of(unknown.part(2)))
        .flatMap(inner -> ProtoMessage.of(inner.part(2)))
        .flatMap(spec -> ProtoMessage.of(spec.part(4)))
        .map(time -> time.number(1))
        .filter(seconds -> seconds > 0)
        .map(Instant::ofEpochSecond);
  }
}
