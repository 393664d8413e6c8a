package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Lets K3s' servers share one address, repairs that, or takes the address off again.
 *
 * @param next the command that installs K3s
 */
public record AddressSetup(UpSeed seed, ClusterSpec spec, Progress view, String next, Clock clock) {
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(15);

  /** The exit code of the check if K3s' certificate does not carry the address. */
  private static final int OTHER_CERTIFICATE = 60;

  /** After a restart K3s is ready some seconds before its certificate carries the address. */
  private static final Duration CERTIFICATE_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /**
   * Says what {@link #run} would do on each host.
   *
   * @param address the address that K3s' servers are to share; empty to take it off
   */
  public List<String> plan(List<ReachedHost> hosts, Optional<SharedAddress> address) {
    if (address.isEmpty()) {
      return hosts.stream()
          .filter(AddressSetup::hasFiles)
          .map(host -> host.label() + ": give up K3s' address")
          .toList();
    }
    AddressFiles files = new AddressFiles(address.get(), spec);
    List<ReachedHost> servers =
        hosts.stream()
            .filter(host -> host.report().runsK3s() && !Inventory.isNew(spec, host))
            .filter(
                host -> new AddressCheck(address.get(), spec, hosts).otherNetwork(host).isEmpty())
            .toList();
    List<ReachedHost> left = servers.stream().filter(host -> !isSetUp(files, host)).toList();
    AddressRepair repair = new AddressRepair(address.get(), servers, view, clock);
    return left.isEmpty() && !repair.isHeldByOne() && !repair.ready().isEmpty()
        ? List.of("let one of K3s' servers hold the address " + address.get())
        : left.stream()
            .map(host -> "%s: share K3s' address %s".formatted(host.label(), address.get()))
            .toList();
  }

  /**
   * Does what is left to do, and returns the exit code.
   *
   * @param members healthy members, with or without K3s
   * @param isNew true if the owner has just typed the address
   */
  public int run(List<ReachedHost> members, boolean isNew) {
    Optional<SharedAddress> address = seed.k3sAddress();
    if (address.isEmpty()) {
      return takeOff(members.stream().filter(AddressSetup::hasFiles).toList(), members);
    }
    AddressFiles files = new AddressFiles(address.get(), spec);
    AddressCheck check = new AddressCheck(address.get(), spec, members);
    List<ReachedHost> hosts =
        members.stream().filter(host -> check.otherNetwork(host).isEmpty()).toList();
    List<ReachedHost> servers =
        HostTasks.map(hosts, host -> isSetUp(files, host) ? host : host.again()).stream()
            .filter(host -> host.report().runsK3s())
            .toList();
    if (isNew && servers.isEmpty() && hosts.stream().noneMatch(AddressSetup::isKeeping)) {
      view.say("K3s gets the address %s once it is installed: %s".formatted(address.get(), next));
    }
    // Servers that run keepalived already come first: they learn of the new servers before one of
    // these can take the address.
    List<ReachedHost> left =
        servers.stream()
            .filter(host -> !isSetUp(files, host))
            .sorted(Comparator.comparing(host -> !isKeeping(host)))
            .toList();
    List<HostResult> ended = left.isEmpty() ? List.of() : share(files, left, check.isTaken());
    UpOutcome outcome = new UpOutcome(List.of(), spec.members(), ended, seed.place());
    outcome.showProblems(view);
    AddressRepair repair =
        new AddressRepair(address.get(), withoutFailed(servers, ended), view, clock);
    boolean isSettled = left.isEmpty() && repair.isHeldByOne();
    return isSettled ? ExitCode.OK : Math.max(outcome.exit(), hold(repair, !left.isEmpty()));
  }

  private static List<ReachedHost> withoutFailed(
      List<ReachedHost> servers, List<HostResult> ended) {
    List<ReachedHost> failed =
        ended.stream().filter(end -> !end.succeeded()).map(HostResult::host).toList();
    return servers.stream().filter(host -> !failed.contains(host)).toList();
  }

  /**
   * Lets one server hold the address, and puts it into the kubeconfig.
   *
   * @param isChanged true if the address was set up just now. Otherwise K3s may still be starting,
   *     and has been named
   */
  private int hold(AddressRepair repair, boolean isChanged) {
    List<ReachedHost> ready = repair.ready();
    if (repair.servers().isEmpty() || ready.isEmpty() && !isChanged) {
      return ExitCode.OK;
    }
    view.resume(ready);
    Optional<Problem> left = ready.isEmpty() ? Optional.of(notReady(repair)) : repair.run(ready);
    view.end();
    left.ifPresent(view::say);
    if (left.isPresent()) {
      return ExitCode.FAILED;
    }
    new Kubeconfig(seed.folder()).update(ready);
    view.say("K3s answers at %s, whichever of its servers is up".formatted(repair.address()));
    return ExitCode.OK;
  }

  private static Problem notReady(AddressRepair repair) {
    return new Problem(
        "no server holds K3s' address %s, since K3s is not ready on any"
            .formatted(repair.address()),
        "find the cause in its log, then run the same command again: %s tail -n 50 /var/log/k3s.log"
            .formatted(repair.servers().get(0).remote().rootCommand()));
  }

  /** Returns whether the host takes part in sharing the address as it should. */
  private boolean isSetUp(AddressFiles files, ReachedHost host) {
    return files.areOn(host, self(host)) && isKeeping(host);
  }

  private Member self(ReachedHost host) {
    return Inventory.memberOf(spec, host);
  }

  private static boolean hasFiles(ReachedHost host) {
    return host.report().value("k3s-ready").isPresent()
        || host.report().sums().containsKey(SharedAddress.K3S_SETTINGS);
  }

  /** The report has the exit code of the check, and whether keepalived runs. */
  private static boolean isKeeping(ReachedHost host) {
    return host.report()
        .value("k3s-ready")
        .filter(state -> state.endsWith(" runs") && !state.startsWith(OTHER_CERTIFICATE + " "))
        .isPresent();
  }

  private List<HostResult> share(AddressFiles files, List<ReachedHost> servers, boolean isTaken) {
    view.resume(servers);
    List<HostResult> ended =
        servers.stream()
            .map(
                host ->
                    HostResult.after(
                        host,
                        () -> {
                          requireNoOther(host, isTaken, files.address());
                          share(files, host);
                        }))
            .toList();
    view.end();
    return ended;
  }

  /**
   * A member that cannot be reached may hold the address. It does not know a new server, which
   * would take the address too.
   */
  private static void requireNoOther(ReachedHost host, boolean isTaken, SharedAddress address) {
    AddressCheck.otherKeepalived(host)
        .ifPresent(
            problem -> {
              throw new HostFailure(problem.cause(), problem.remedy());
            });
    if (isTaken && !isKeeping(host)) {
      throw new HostFailure(
          "another machine answers at K3s' address " + address,
          "if it is a Pi of this cluster, repair or restart it; then run the same command again");
    }
  }

  private void share(AddressFiles files, ReachedHost host) {
    view.step(host.destination(), "setting up K3s' address " + files.address());
    host.requireSuccess(
        host.run(HostScript.ADDRESS.call("install").within(INSTALL_TIMEOUT)),
        "keepalived cannot be installed",
        "check that it can reach its package repositories: ssh %s apk update"
            .formatted(host.login()));
    host.receive(files.first(host));
    if (hasOtherCertificate(host)) {
      restartK3s(host);
    }
    host.receive(files.last(host, self(host)));
    host.requireSuccess(
        host.run(HostScript.ADDRESS.call("start").within(INSTALL_TIMEOUT)),
        "keepalived does not start",
        "see why in /var/log/messages there, then run the same command again");
    view.finish(host.destination(), "can hold K3s' address");
    view.summary().done("set up K3s' address " + files.address(), host);
  }

  private static boolean hasOtherCertificate(ReachedHost host) {
    return host.question("the certificate of its K3s", HostScript.K3S_READY.call()).exitCode()
        == OTHER_CERTIFICATE;
  }

  private void restartK3s(ReachedHost host) {
    view.step(host.destination(), "restarting K3s");
    new K3sInstallScript(view, "restarting K3s")
        .require(host, Optional.of(K3sAction.RESTART), "K3s was restarted, but is not ready");
    view.summary().done("restarted K3s", host);
    if (!Deadline.in(clock, CERTIFICATE_TIMEOUT).await(PAUSE, () -> !hasOtherCertificate(host))) {
      throw new HostFailure(
          "K3s was restarted, but its certificate does not carry the shared address",
          "look for a `tls-san` in /etc/rancher/k3s/config.yaml.d there that replaces the one in %s"
              .formatted(SharedAddress.K3S_SETTINGS.name()));
    }
  }

  private int takeOff(List<ReachedHost> sharing, List<ReachedHost> all) {
    if (sharing.isEmpty()) {
      return ExitCode.OK;
    }
    view.resume(sharing);
    HostTasks.map(
        sharing,
        host -> {
          view.step(host.destination(), "giving up K3s' address", INSTALL_TIMEOUT);
          return host.run(HostScript.ADDRESS.call("stop").within(INSTALL_TIMEOUT));
        });
    view.end();
    new Kubeconfig(seed.folder()).update(all);
    view.say("K3s' servers no longer share an address");
    return ExitCode.OK;
  }
}
