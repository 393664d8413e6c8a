package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.util.List;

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

  /**
   * Runs the script that ends pods, K3s and etcd, and then switches the host off.
   *
   * @param grace the longest time that a pod gets to end
   * @param orders the lines that let the script take its next step
   */
  public Commands.Outcome shutDown(Duration grace, CommandInput orders, OutputListener reports) {
    String line = HostScript.SHUTDOWN.line(List.of(String.valueOf(grace.toSeconds())));
    return host.remote().run(grace.multipliedBy(2).plusHours(1), orders, reports, line);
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
