package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.List;

/**
 * Makes sure that one server holds the address that K3s' servers share, and only one.
 *
 * @param servers the hosts on which keepalived runs with the right settings
 */
record AddressRepair(SharedAddress address, List<ReachedHost> servers, UpContext context) {

  /** The time that keepalived needs to choose a server. */
  private static final Duration ELECTION = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Returns whether exactly one server held the address when the hosts were last looked at. */
  boolean isHeldByOne() {
    return AddressCheck.holders(address, servers).size() == 1;
  }

  /**
   * Waits until a server answers at the address, and restarts keepalived if none does. A K3s that
   * is not ready is named by a later step.
   */
  Changes changes() {
    List<ReachedHost> ready = servers.stream().filter(AddressRepair::isFine).toList();
    return ready.isEmpty()
        ? Changes.NONE
        : Changes.of(
                List.of("let one of K3s' servers hold the address " + address),
                any ->
                    awaitAnswer(ready.get(0))
                        ? Changes.NONE
                        : Changes.together(ready.stream().map(AddressRepair::restart)))
            .then(fleet -> requireOneHolder(ready, fleet));
  }

  /** Does the same for an address that this run has set up, and fails if no server can hold it. */
  Changes afterSetup() {
    Changes changes = changes();
    if (changes.words().isEmpty()) {
      throw new HostFailure(
          "no server holds K3s' address %s, since K3s is not ready on any".formatted(address),
          "wait some minutes, then run the same command again");
    }
    return changes;
  }

  private Changes requireOneHolder(List<ReachedHost> ready, Fleet before) {
    if (!awaitAnswer(ready.get(0))) {
      throw new HostFailure(
          "no server holds K3s' address %s, although K3s is ready on %s"
              .formatted(address, ReachedHost.names(ready)),
          ready
              .get(0)
              .shell("grep Keepalived /var/log/messages")
              .after("find the cause in keepalived's messages, then run the same command again: "));
    }
    Fleet fleet = before.lookAgain(servers);
    List<ReachedHost> holders = AddressCheck.holders(address, fleet.hosts());
    if (holders.size() > 1) {
      throw new HostFailure(
          "K3s' address %s is held by more than one server: %s"
              .formatted(address, ReachedHost.names(holders)),
          "let VRRP (IP protocol 112) through the firewall between them, then run the same command again");
    }
    context.view().say("K3s answers at %s, whichever of its servers is up".formatted(address));
    return Changes.found(fleet);
  }

  private boolean awaitAnswer(ReachedHost host) {
    return Deadline.in(context.clock(), ELECTION).await(PAUSE, () -> isFine(host, "shared"));
  }

  static boolean isFine(ReachedHost host, String... check) {
    return host.question("the state of the shared address", HostScript.K3S_READY.call(check))
            .exitCode()
        == 0;
  }

  private static HostChange restart(ReachedHost host) {
    Runnable action =
        () ->
            host.requireSuccess(
                host.run(HostScript.ADDRESS.call("restart")),
                "keepalived does not restart",
                "fix that there, then run the same command again");
    return new HostChange(host, "restart keepalived", action)
        .shownAs(
            "restarting keepalived, since no server holds K3s' address", "restarted keepalived");
  }
}
