package io.github.etcdbootstrap.owner.up.gate;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;

/** The permit to take a host or its etcd down, at once. Only {@link MemberGate} issues one. */
public final class StopPermit {

  /** A higher exit code means that the script was killed, as all is when the host goes down. */
  private static final int BY_SIGNAL = 128;

  private final ReachedHost host;

  StopPermit(ReachedHost host) {
    this.host = host;
  }

  public void restart() {
    order("restart");
  }

  public void switchOff() {
    order("off");
  }

  /**
   * Runs the script that ends pods, K3s and etcd, and then switches the host off.
   *
   * @param grace the longest time that a pod gets to end
   * @param orders the lines that let the script take its next step
   */
  @CheckReturnValue
  public Commands.Outcome shutDown(Duration grace, CommandInput orders, OutputListener reports) {
    return host.run(
        HostScript.SHUTDOWN
            .call(String.valueOf(grace.toSeconds()))
            .within(grace.multipliedBy(2).plusHours(1))
            .withInput(orders)
            .withListener(reports));
  }

  public void stopEtcd() {
    new RemoteService(host).run(HostScript.TAKE_DOWN.call("etcd"), "etcd does not stop");
  }

  private void order(String command) {
    try {
      Commands.Outcome ordered = host.run(HostScript.TAKE_DOWN.call(command));
      boolean wasCutOff = ordered.exit() == RemoteHost.INCOMPLETE || ordered.exit() > BY_SIGNAL;
      if (!wasCutOff) {
        host.requireSuccess(
            ordered, "it does not go down", "fix that there, then run the same command again");
      }
    } catch (SshException e) {
      // The connection may end before the answer arrives.
    }
  }
}
