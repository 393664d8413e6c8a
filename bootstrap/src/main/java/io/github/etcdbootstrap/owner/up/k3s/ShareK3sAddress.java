package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Lets K3s' servers share the address in the seed, repairs that, or takes it off where there is
 * none.
 *
 * @param typed the address that {@link SaveK3sAddress} saves, if there is a new one
 */
public record ShareK3sAddress(UpContext context, Optional<Content> typed) implements FleetStep {
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(15);

  /** The exit code of the check if K3s' certificate does not carry the address. */
  private static final int OTHER_CERTIFICATE = 60;

  /** After a restart K3s is ready some seconds before its certificate carries the address. */
  private static final Duration CERTIFICATE_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Override
  public Changes changes(Fleet fleet) {
    K3sGate usual = K3sGate.of(context, fleet);
    K3sGate gate = typed.isPresent() ? usual.exempt(K3sGate.Exemption.AGREED) : usual;
    Optional<SharedAddress> address = context.seed().k3sAddress(typed);
    if (address.isEmpty() || context.members().isEmpty()) {
      return takeOff(gate, fleet);
    }
    AddressFiles files = new AddressFiles(address.get(), context.seed().spec().orElseThrow());
    AddressCheck check = new AddressCheck(address.get(), files.spec(), fleet.usable());
    List<ReachedHost> servers =
        fleet.usable().stream()
            .filter(
                host ->
                    host.report().k3s().runsServer()
                        && !Inventory.isNew(files.spec(), host)
                        && check.otherNetwork(host).isEmpty())
            .toList();
    if (typed.isPresent()
        && servers.isEmpty()
        && fleet.hosts().stream().noneMatch(ShareK3sAddress::isKeeping)) {
      Remedy later =
          Remedy.of(
              "K3s gets the address %s once it is installed: %s",
              address.get(), Remedies.UP.with("--k3s"));
      return Changes.NONE.thenRun(() -> context.view().say(later));
    }
    // Servers that run keepalived already come first: they learn of the new servers before one of
    // these can take the address.
    List<ReachedHost> left =
        servers.stream()
            .filter(
                host ->
                    !files.areOn(host, Inventory.memberOf(files.spec(), host)) || !isKeeping(host))
            .sorted(Comparator.comparing(host -> !isKeeping(host)))
            .toList();
    AddressRepair repair = new AddressRepair(address.get(), servers, context);
    if (left.isEmpty()) {
      return repair.isHeldByOne() ? Changes.NONE : repair.changes();
    }
    boolean isTaken = check.isTaken();
    String what = "K3s' address " + address.get();
    String words =
        "share K3s' address %s, and restart K3s if that is needed".formatted(address.get());
    String earlier =
        servers.stream()
            .flatMap(host -> host.report().sharedAddress().stream())
            .filter(held -> !held.equals(address.get().address()))
            .map(IpAddress::value)
            .findFirst()
            .orElse("none");
    return gate.rollout(
            left.stream(),
            host ->
                new HostChange(host, words, () -> share(gate, files, host, isTaken))
                    .shownAs("setting up K3s' address " + address.get(), "set up " + what))
        .ifFailed(
            any ->
                Remedy.of(
                    "Not all servers share %s.\n  to continue: %s\n  to take it back: %s",
                    what, Remedies.UP, Remedies.UP.with("--k3s-address " + earlier)))
        .then(any -> repair.afterSetup())
        .leadingToMore();
  }

  private static boolean isKeeping(ReachedHost host) {
    return host.report().k3s().runsOurKeepalived()
        && !host.report().k3s().sharedAddressCheck().equals(Optional.of(OTHER_CERTIFICATE));
  }

  private void share(K3sGate gate, AddressFiles files, ReachedHost host, boolean isTaken) {
    requireNoOther(host, isTaken, files.address());
    installKeepalived(host);
    NodeFile settings = AddressFiles.settings(files.address());
    String earlierCheck = host.read(SharedAddress.CHECK);
    host.receive(
        files.first(host).stream().filter(file -> !file.path().equals(settings.path())).toList());
    try {
      addToCertificate(gate, host, settings);
    } catch (HostFailure e) {
      // With the new check, a keepalived that runs could no longer hold the earlier address.
      if (isKeeping(host)) {
        host.receive(
            List.of(
                new NodeFile(
                    SharedAddress.CHECK, Content.of(earlierCheck + "\n"), Ownership.root(0755))));
      }
      throw e;
    }
    host.receive(files.last(host, Inventory.memberOf(files.spec(), host)));
    script(
        host,
        "start",
        "keepalived does not start",
        "see why in /var/log/messages there, then run the same command again");
    context.view().finish(host.destination(), "can hold K3s' address");
  }

  /**
   * A member that cannot be reached may hold the address. It does not know a new server, which
   * would take the address too.
   */
  private static void requireNoOther(ReachedHost host, boolean isTaken, SharedAddress address) {
    Optional<Problem> otherKeepalived = AddressCheck.otherKeepalived(host);
    if (otherKeepalived.isPresent()) {
      throw new HostFailure(otherKeepalived.get());
    } else if (isTaken && !isKeeping(host)) {
      throw new HostFailure(
          "another machine answers at K3s' address " + address,
          "if it is a Pi of this cluster, repair or restart it; then run the same command again");
    }
  }

  private void addToCertificate(K3sGate gate, ReachedHost host, NodeFile settings) {
    int state = check(host);
    if (state == 0 || state != OTHER_CERTIFICATE && host.report().has(settings)) {
      host.receive(List.of(settings));
      return;
    }
    context.view().step(host.destination(), "restarting K3s");
    new K3sTrial(gate, host, settings.path()).run(Optional.of(settings));
    if (!Deadline.in(context.clock(), CERTIFICATE_TIMEOUT)
        .await(PAUSE, () -> check(host) != OTHER_CERTIFICATE)) {
      throw new HostFailure(
          "K3s was restarted, but its certificate does not carry the shared address",
          "look for a `tls-san` in /etc/rancher/k3s/config.yaml.d there that replaces the one in "
              + settings.path().name());
    }
  }

  static void installKeepalived(ReachedHost host) {
    host.requireSuccess(
        host.run(HostScript.ADDRESS.call("install").within(INSTALL_TIMEOUT)),
        "keepalived cannot be installed",
        host.shell("apk update").after("check that it can reach its package repositories: "));
  }

  private static int check(ReachedHost host) {
    return host.question("the certificate of its K3s", HostScript.K3S_READY.call()).exitCode();
  }

  private Changes takeOff(K3sGate gate, Fleet fleet) {
    List<ReachedHost> sharing =
        fleet.usable().stream()
            .filter(
                host ->
                    host.report().k3s().sharedAddressCheck().isPresent()
                        || host.report().sums().containsKey(SharedAddress.K3S_SETTINGS))
            .toList();
    return sharing.isEmpty()
        ? Changes.NONE
        : Changes.together(
                sharing.stream()
                    .map(
                        host ->
                            new HostChange(host, "give up K3s' address", () -> takeOff(gate, host))
                                .shownAs("giving up K3s' address", "gave up K3s' address")
                                .asCure()))
            .thenRun(() -> context.view().say("K3s' servers no longer share an address"))
            .leadingToMore();
  }

  /** A K3s that is down may be so because of the address. One that works needs no restart. */
  private static void takeOff(K3sGate gate, ReachedHost host) {
    script(
        host,
        "stop",
        "keepalived cannot be removed",
        "fix that there, then run the same command again");
    if (host.report().k3s().runsServer() && gate.state(host) == K3sState.DOWN) {
      gate.permit(host).run(K3sAction.RESTART);
    }
  }

  private static void script(ReachedHost host, String action, String failure, String remedy) {
    host.requireSuccess(
        host.run(HostScript.ADDRESS.call(action).within(INSTALL_TIMEOUT)), failure, remedy);
  }
}
