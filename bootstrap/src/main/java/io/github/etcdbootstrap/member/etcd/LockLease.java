package io.github.etcdbootstrap.member.etcd;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.github.etcdbootstrap.core.port.Daemon;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A lease that a daemon thread keeps alive. Its remaining time is counted by this machine's
 * monotonic clock, from the moment when the last successful renewal was sent. Once it has expired
 * here it stays expired, whatever etcd says later.
 */
final class LockLease {
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final int GRANT_SECONDS = 8;
  private static final int RENEW_SECONDS = 6;

  private final VoterFinder voters;
  private final LongSupplier nanoTime;
  private final long id;
  private final Thread keeper = Daemon.thread("lock", this::keep);
  private long validUntil;
  private boolean lost;

  private LockLease(VoterFinder voters, LongSupplier nanoTime, long id, long validUntil) {
    this.voters = voters;
    this.nanoTime = nanoTime;
    this.id = id;
    this.validUntil = validUntil;
  }

  /**
   * @param nanoTime a clock that continues while this process is suspended
   * @throws StatusRuntimeException if etcd refuses, or nobody answers
   */
  static LockLease grant(VoterFinder voters, LongSupplier nanoTime) {
    LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(TTL.toSeconds()).build();
    return voters.ask(
        Deadline.after(GRANT_SECONDS, TimeUnit.SECONDS),
        channel -> {
          long sent = nanoTime.getAsLong();
          LeaseGrantResponse granted = LeaseGrpc.newBlockingStub(channel).leaseGrant(request);
          return new LockLease(voters, nanoTime, granted.getID(), until(sent, granted.getTTL()));
        });
  }

  /**
   * Returns when the lease ends, counted from the request, so that it expires here before it does
   * in etcd.
   */
  private static long until(long sent, long seconds) {
    return sent + TimeUnit.SECONDS.toNanos(Math.min(Math.max(0, seconds), TTL.toSeconds()));
  }

  long id() {
    return id;
  }

  void keepAlive() {
    keeper.start();
  }

  /** The remaining time; zero once the lease is lost. */
  synchronized Duration remaining() {
    long rest = validUntil - nanoTime.getAsLong();
    lost |= rest <= 0;
    return lost ? Duration.ZERO : Duration.ofNanos(rest);
  }

  synchronized void lose() {
    lost = true;
  }

  /** Renews the lease once. Without an answer its end stays as it was. */
  boolean renew() {
    if (remaining().isZero()) {
      return false;
    }
    try {
      return voters.ask(Deadline.after(RENEW_SECONDS, TimeUnit.SECONDS), this::renewed);
    } catch (StatusRuntimeException e) {
      return false;
    }
  }

  /** Sends one request on a stream, which on the wire is the same as a single call. */
  private boolean renewed(Channel channel) {
    long sent = nanoTime.getAsLong();
    long seconds =
        ClientCalls.blockingUnaryCall(
                channel,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                CallOptions.DEFAULT,
                LeaseKeepAliveRequest.newBuilder().setID(id).build())
            .getTTL();
    return note(until(sent, seconds), seconds > 0);
  }

  private synchronized boolean note(long until, boolean alive) {
    // The expiry comes first: the answer may have waited in the socket while the process was
    // suspended.
    lost |= remaining().isZero() || !alive;
    if (!lost && until - validUntil > 0) {
      validUntil = until;
    }
    return !lost;
  }

  private void keep() {
    try {
      boolean renewed = true;
      while (!remaining().isZero()) {
        TimeUnit.SECONDS.sleep(renewed ? TTL.toSeconds() / 3 : 1);
        renewed = renew();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Stops the thread and tells etcd to end the lease. If nobody answers, it expires by itself.
   *
   * @return whether etcd knows that the lease has ended
   */
  boolean revoke(Deadline deadline) {
    lose();
    keeper.interrupt();
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
    try {
      voters.ask(deadline, channel -> LeaseGrpc.newBlockingStub(channel).leaseRevoke(request));
      keeper.join(TimeUnit.SECONDS.toMillis(1));
      return true;
    } catch (StatusRuntimeException e) {
      // The lease is gone already, or nobody answers and it will expire.
      return e.getStatus().getCode() == Status.Code.NOT_FOUND;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
