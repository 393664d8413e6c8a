package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Makes sure that one server holds the address that K3s' servers share, and only one.
 *
 * @param servers the hosts on which keepalived runs with the right settings
 */
record AddressRepair(SharedAddress address, List<ReachedHost> servers, Progress view, Clock clock) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The time that keepalived needs to choose a server. */
  private static final Duration ELECTION = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Returns whether exactly one server held the address when the hosts were last looked at. */
  boolean isHeldByOne() {
    return holders(servers).size() == 1;
  }

  private List<ReachedHost> holders(List<ReachedHost> hosts) {
    return hosts.stream()
        .filter(host -> host.report().sharedAddress().equals(Optional.of(address.address())))
        .toList();
  }

  /** Returns the servers whose K3s is ready, so that one of them should hold the address. */
  List<ReachedHost> ready() {
    return servers.stream().filter(host -> isFine(host)).toList();
  }

  /**
   * Waits until a server answers at the address, and restarts keepalived if none does.
   *
   * @param ready some servers that are ready
   * @return the problem that is left
   */
  Optional<Problem> run(List<ReachedHost> ready) {
    ReachedHost first = ready.get(0);
    if (!awaitAnswer(first)) {
      HostTasks.map(ready, this::restart);
      if (!awaitAnswer(first)) {
        return Optional.of(
            new Problem(
                "no server holds K3s' address %s, although K3s is ready on %s"
                    .formatted(address, names(ready)),
                "find the cause in keepalived's messages, then run the same command again: %s grep Keepalived /var/log/messages"
                    .formatted(first.remote().rootCommand())));
      }
    }
    List<ReachedHost> holders = holders(HostTasks.map(servers, ReachedHost::again));
    return Optional.of(
            new Problem(
                "K3s' address %s is held by more than one server: %s"
                    .formatted(address, names(holders)),
                "let VRRP (IP protocol 112) through the firewall between them, then run the same"
                    + " command again"))
        .filter(any -> holders.size() > 1);
  }

  private boolean awaitAnswer(ReachedHost host) {
    return Deadline.in(clock, ELECTION).await(PAUSE, () -> isFine(host, "shared"));
  }

  private static boolean isFine(ReachedHost host, String... check) {
    return host.question("the state of the shared address", HostScript.K3S_READY.call(check))
            .exitCode()
        == 0;
  }

  private boolean restart(ReachedHost host) {
    view.step(
        host.destination(), "restarting keepalived, since no server holds K3s' address", TIMEOUT);
    boolean isRestarted = host.run(HostScript.ADDRESS.call("restart")).succeeded();
    view.idle(host.destination(), isRestarted ? "keepalived restarted" : "failed");
    if (isRestarted) {
      view.summary().done("restarted keepalived", host);
    }
    return isRestarted;
  }

  private static String names(List<ReachedHost> hosts) {
    return hosts.stream().map(ReachedHost::label).collect(Collectors.joining(", "));
  }
}
