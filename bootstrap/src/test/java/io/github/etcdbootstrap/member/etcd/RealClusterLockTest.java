package io.github.etcdbootstrap.member.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.ChangeLock.LockAnswer;
import io.grpc.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** The lock of this program, in a cluster of which two of three members run. */
@Needs({Needs.OWN_NETWORK, "openssl"})
class RealClusterLockTest extends TwoRunningMembers {
  private static final int NOSPACE = AlarmType.NOSPACE_VALUE;

  /** The number of an alarm that jetcd does not know. */
  private static final int CORRUPT = 2;

  private static final Duration LONG = Duration.ofSeconds(20);

  @Test
  void onlyOneHostHoldsTheLock() {
    assertThat(cluster.holdsLock(Duration.ZERO)).isFalse();
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    assertThat(cluster.holdsLock(LONG)).isTrue();
    assertThat(cluster.holdsLock(Duration.ofSeconds(31))).isFalse();
    assertThat(other.lock(M2, "card-2")).isEqualTo(new LockAnswer(LockAnswer.Kind.TAKEN, "m1"));
    assertThat(other.holdsLock(Duration.ZERO)).isFalse();
    assertThat(cluster.holdsLock(LONG)).isTrue();

    cluster.unlock();

    assertThat(cluster.holdsLock(Duration.ZERO)).isFalse();
    assertThat(other.lock(M2, "card-2")).isEqualTo(LockAnswer.HELD);
    other.unlock();
    other.unlock();
    assertThat(lockKey()).isEmpty();
    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .doesNotContain("lock");
  }

  @Test
  void aLockLeftBehindByThisCardIsReplaced() {
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    assertThat(other.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);

    assertThat(cluster.holdsLock(Duration.ZERO)).isFalse();
    cluster.close();
    assertThat(other.holdsLock(LONG)).isTrue();
    other.unlock();
  }

  @Test
  void aRevokedLockIsLostForGood() {
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    revoke(lockKey().orElseThrow().getLease());

    assertThat(cluster.holdsLock(Duration.ZERO)).isFalse();
    assertThat(other.lock(M2, "card-2")).isEqualTo(LockAnswer.HELD);
    assertThat(cluster.lockedBy()).contains("m2");
    cluster.unlock();
    assertThat(other.holdsLock(LONG)).isTrue();
    assertThat(other.lockedBy()).as("another host that holds the lock").isEmpty();
    other.unlock();

    assertThat(cluster.lock(M1, "card-1").kind()).isEqualTo(LockAnswer.Kind.LOST);
    assertThat(cluster.lockedBy()).isEmpty();
    cluster.close();
  }

  @Test
  void underAnAlarmThereIsNoLock() {
    alarm(AlarmRequest.AlarmAction.ACTIVATE, NOSPACE);
    LockAnswer full = cluster.lock(M1, "card-1");
    alarm(AlarmRequest.AlarmAction.DEACTIVATE, NOSPACE);
    alarm(AlarmRequest.AlarmAction.ACTIVATE, CORRUPT);
    LockAnswer corrupt = cluster.lock(M1, "card-1");
    alarm(AlarmRequest.AlarmAction.DEACTIVATE, CORRUPT);

    assertThat(full)
        .isEqualTo(
            new LockAnswer(LockAnswer.Kind.ALARM, "etcdserver: mvcc: database space exceeded"));
    assertThat(corrupt)
        .isEqualTo(new LockAnswer(LockAnswer.Kind.ALARM, "etcdserver: corrupt cluster"));
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    cluster.unlock();
  }

  /**
   * The process was suspended after its last check of the lock, so it must look at its clock again.
   */
  @Test
  void aLockThatIsTooShortForACallPreventsIt() {
    AtomicLong stopped = new AtomicLong();
    ClusterLock lock = lock(() -> System.nanoTime() + stopped.get());
    assertThat(lock.take()).isEqualTo(LockAnswer.HELD);
    assertThat(lock.lasts(MembershipCalls.LONGEST)).isTrue();
    stopped.set(Duration.ofSeconds(25).toNanos());

    assertThat(lock.lasts(MembershipCalls.LONGEST)).isFalse();
    lock.release();
  }

  /** The process was suspended for longer than the lease, which a new leader may have prolonged. */
  @Test
  void anExpiredLockIsNotHeldAgain() {
    AtomicLong stopped = new AtomicLong();
    ClusterLock lock = lock(() -> System.nanoTime() + stopped.get());
    assertThat(lock.take()).isEqualTo(LockAnswer.HELD);
    assertThat(lock.isHeld(LONG)).isTrue();
    stopped.set(Duration.ofSeconds(15).toNanos());
    assertThat(lock.isHeld(LONG)).as("renewed in time").isTrue();
    stopped.addAndGet(Duration.ofSeconds(31).toNanos());

    assertThat(lock.isHeld(Duration.ZERO)).isFalse();
    stopped.set(0);
    assertThat(lock.isHeld(Duration.ZERO)).isFalse();
    lock.release();
  }

  @Test
  void anAnswerReadTooLateRenewsNothing() {
    AtomicLong asked = new AtomicLong();
    AtomicLong late = new AtomicLong(Long.MAX_VALUE);
    try (VoterFinder voters = voters()) {
      LockLease lease =
          LockLease.grant(
              voters,
              () -> Duration.ofSeconds(asked.incrementAndGet() > late.get() ? 31 : 0).toNanos());
      // The clock is read for the remaining time and for the request; then the process is
      // suspended.
      late.set(asked.get() + 2);

      assertThat(lease.renew()).isFalse();
      late.set(Long.MAX_VALUE);
      assertThat(lease.remaining()).isZero();
      assertThat(lease.renew()).isFalse();
      lease.revoke(Deadline.after(60, TimeUnit.SECONDS));
    }
  }

  @Test
  void aLeaseThatEtcdNoLongerHasIsLost() {
    try (VoterFinder voters = voters()) {
      LockLease lease = LockLease.grant(voters, System::nanoTime);
      assertThat(lease.renew()).isTrue();
      revoke(lease.id());

      assertThat(lease.renew()).isFalse();
      assertThat(lease.remaining()).isZero();
    }
  }

  /** The lease runs from the first call on, and a member may take seconds for each. */
  @Test
  void theLockNeedsFewCalls() throws IOException {
    ClusterLock lock = lock(System::nanoTime);
    long before = calls();

    assertThat(lock.take()).isEqualTo(LockAnswer.HELD);
    assertThat(calls() - before).as("a status, a lease and a write take the lock").isEqualTo(3);
    assertThat(lock.isHeld(LONG)).isTrue();
    assertThat(calls() - before).as("one more call checks the lock").isEqualTo(4);
    lock.release();
  }

  /** Returns the number of calls that the two members have received since they started. */
  private long calls() throws IOException {
    long calls = 0;
    for (int number = 1; number <= 2; number++) {
      URI page = etcd.config(number).endpoints().metrics().resolve("/metrics");
      try (InputStream in = page.toURL().openStream()) {
        calls +=
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("grpc_server_started_total{"))
                .mapToLong(line -> Long.parseLong(line.replaceFirst(".* ", "")))
                .sum();
      }
    }
    return calls;
  }

  private ClusterLock lock(LongSupplier nanoTime) {
    return new ClusterLock(voters(), "m1", "card-1", nanoTime);
  }

  private Optional<KeyValue> lockKey() {
    return ask(
            channel ->
                KVGrpc.newBlockingStub(channel)
                    .range(RangeRequest.newBuilder().setKey(ClusterLock.KEY).build()))
        .getKvsList()
        .stream()
        .findFirst();
  }

  private void revoke(long lease) {
    ask(
        channel ->
            LeaseGrpc.newBlockingStub(channel)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
  }

  private void alarm(AlarmRequest.AlarmAction action, int type) {
    AlarmRequest request =
        AlarmRequest.newBuilder().setAction(action).setAlarmValue(type).setMemberID(7).build();
    ask(channel -> MaintenanceGrpc.newBlockingStub(channel).alarm(request));
  }
}
