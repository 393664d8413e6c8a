package io.github.etcdbootstrap.hosts.support;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Watches on which hosts etcd listens, and notes if one stops that the majority needs. Unlike a gap
 * between writes, that does not depend on the speed of this machine.
 */
final class MajorityWatch implements AutoCloseable {
  /** Port 2380 in the state LISTEN. */
  private static final Pattern PEER_PORT = Pattern.compile(":094C 0+:0000 0A ");

  /** The majority of three members, and of the two that are left after a removal. */
  private static final int MAJORITY = 2;

  private static final Duration PAUSE = Duration.ofMillis(400);

  private final TestHosts hosts;
  private final Background<Boolean> watching;
  private List<Integer> before = List.of();
  private Optional<String> loss = Optional.empty();
  private boolean isExcused;
  private volatile boolean isClosed;

  MajorityWatch(TestHosts hosts) {
    this.hosts = hosts;
    this.watching = Background.begin(this::watch);
  }

  private boolean watch() {
    while (!isClosed) {
      look();
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    return true;
  }

  private synchronized void look() {
    List<Integer> now = running();
    if (!isExcused && loss.isEmpty() && before.size() >= MAJORITY && now.size() < MAJORITY) {
      loss = Optional.of("etcd ran on the hosts %s, and then on %s".formatted(before, now));
    }
    before = now;
  }

  private List<Integer> running() {
    return JobCluster.ALL.stream()
        .filter(host -> hosts.sockets(host).filter(PEER_PORT.asPredicate()).isPresent())
        .toList();
  }

  boolean doesMajorityRun() {
    return running().size() >= MAJORITY;
  }

  /** Runs an event of the bad day. What stops meanwhile is not blamed on the command. */
  void excuse(Runnable event) {
    setExcused(true);
    event.run();
    setExcused(false);
  }

  private synchronized void setExcused(boolean isExcused) {
    look();
    this.isExcused = isExcused;
  }

  /** Returns how the majority was lost; empty if it was not. */
  synchronized Optional<String> loss() {
    look();
    return loss;
  }

  @Override
  public void close() {
    isClosed = true;
    watching.end();
  }
}
