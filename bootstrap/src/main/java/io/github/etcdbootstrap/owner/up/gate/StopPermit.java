package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;

/** The permit to take a host or its etcd down, at once. Only {@link MemberGate} issues one. */
public final class StopPermit {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ReachedHost host;

  StopPermit(ReachedHost host) {
    this.host = host;
  }

  public void restart() {
    order("reboot");
  }

  public void switchOff() {
    order("poweroff");
  }

  public void stopEtcd() {
    new RemoteService(host).run(RemoteService.command("etcd stop"), "etcd does not stop");
  }

  private void order(String command) {
    try {
      host.remote().run(TIMEOUT, command);
    } catch (SshException e) {
      // The connection may end before the answer arrives.
    }
  }
}
