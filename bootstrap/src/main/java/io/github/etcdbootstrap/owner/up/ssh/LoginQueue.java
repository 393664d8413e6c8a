package io.github.etcdbootstrap.owner.up.ssh;

import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Limits the simultaneous logins through a jump host, whose sshd drops some beyond ten. */
final class LoginQueue {
  static final int AT_ONCE = 8;

  private final Semaphore places = new Semaphore(AT_ONCE, true);
  private final Predicate<Destination> isBehindJumpHost;

  /**
   * @param isBehindJumpHost is asked only if the limit is reached, since that starts a process
   */
  LoginQueue(Predicate<Destination> isBehindJumpHost) {
    this.isBehindJumpHost = isBehindJumpHost;
  }

  void run(Destination to, Runnable login) {
    if (!places.tryAcquire()) {
      if (!isBehindJumpHost.test(to)) {
        login.run();
        return;
      }
      places.acquireUninterruptibly();
    }
    try {
      login.run();
    } finally {
      places.release();
    }
  }

  /** Returns for how many batches a login may have to wait, if so many begin together. */
  int batchesBefore(Destination to, int logins) {
    return logins > AT_ONCE && isBehindJumpHost.test(to) ? (logins - 1) / AT_ONCE : 0;
  }
}
