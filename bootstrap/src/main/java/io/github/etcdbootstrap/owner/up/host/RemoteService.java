package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.time.Duration;

/** Starts and stops the OpenRC services of a host. */
public record RemoteService(ReachedHost host) {
  /** An etcd without a quorum takes up to a minute to stop, and a card may be slow. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * Runs a script that starts or stops a service.
   *
   * @throws io.github.etcdbootstrap.core.port.HostFailure if it fails
   */
  public void run(HostCall call, String failure) {
    host.requireSuccess(
        host.run(call.within(TIMEOUT)),
        failure,
        "fix that there, then run it again: it continues from here");
  }
}
