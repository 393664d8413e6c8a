package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;

/**
 * The permit to erase a host whose data no cluster needs any more. The data of a member that has
 * not left may be what the others need for their majority. Only {@link MemberGate} issues one.
 */
public final class ErasePermit {
  /** K3s has to end its containers, and an etcd without a majority takes a minute to stop. */
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private final ReachedHost host;
  private final boolean isWholeCluster;

  ErasePermit(ReachedHost host, boolean isWholeCluster) {
    this.host = host;
    this.isWholeCluster = isWholeCluster;
  }

  public ReachedHost host() {
    return host;
  }

  /** Removes K3s, etcd and this program from the host, or what an interrupted run has left. */
  public void erase() {
    HostCall call = HostScript.REMOVE.call(isWholeCluster ? "cluster" : "all");
    host.requireSuccess(
        host.run(call.within(TIMEOUT)),
        "not everything could be removed",
        "fix that there, then run the same command again: it continues from here");
  }
}
