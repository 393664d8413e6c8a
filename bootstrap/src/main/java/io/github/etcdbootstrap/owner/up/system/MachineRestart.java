package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.WaitTime;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.gate.StopPermit;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Restarts a machine, and waits until its etcd and K3s are healthy.
 *
 * @param machines all machines that answer
 * @param announced the interruptions of the cluster that the owner has agreed to
 */
record MachineRestart(
    UpContext context, Machine machine, Machines machines, Set<MemberGate.Interruption> announced) {
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int LONGEST_REASON = 300;

  /** The owner may move house with a machine that was switched off. */
  private static final Duration LONGEST_OFF = Duration.ofDays(1);

  /**
   * Reboots it, and returns it as it was reached after that.
   *
   * @throws HostFailure if it does not come back in time, or its etcd is not healthy then
   */
  Machine reboot() {
    takeDown("restarting" + WaitTime.of(context.line().timeout()), StopPermit::restart);
    Deadline end = Deadline.in(context.clock(), context.line().timeout());
    return healthy(awaitBoot(end, /* warnsOfOutage= */ false), end);
  }

  /** Does the same, but waits until its owner has switched it on again. */
  Machine powerOffAndWaitForBoot() {
    String message = "switched off; switch it on again within a day to continue";
    takeDown(message + WaitTime.of(LONGEST_OFF), StopPermit::switchOff);
    ReachedHost booted = awaitBoot(Deadline.in(context.clock(), LONGEST_OFF), machine.isMember());
    return healthy(booted, Deadline.in(context.clock(), context.line().timeout()));
  }

  private Machine healthy(ReachedHost booted, Deadline end) {
    prepare(booted);
    if (!machine.isMember() || booted.report().isHealthy()) {
      return machine.with(booted);
    }
    return machine.with(awaitEtcd(end));
  }

  private ReachedHost awaitBoot(Deadline end, boolean warnsOfOutage) {
    Optional<ReachedHost> last = Optional.empty();
    boolean isWarned = !warnsOfOutage;
    for (; !end.isOver(); context.clock().sleep(PAUSE)) {
      last = reach();
      if (last.filter(host -> hasRestarted(host.report())).isPresent()) {
        return last.get();
      } else if (!isWarned && last.isEmpty()) {
        isWarned = warnOfOutage();
      }
    }
    if (last.isPresent()) {
      throw machine.failure(
          "it has not restarted", Remedy.of("switch it off and on, then run: %s", Remedies.UP));
    }
    throw notBack();
  }

  /** Asks the other Pis first, since this machine may have lost its own link. */
  private HostFailure notBack() {
    List<Destination> others =
        machines.without(machine).all().stream().map(Machine::destination).toList();
    List<ReachedHost> answering = HostSurvey.poll(context.ssh(), others, false).hosts();
    Remedy repair =
        Remedy.when("If its card is dead, ", "put in a new one; then run: %s", Remedies.UP);
    if (answering.isEmpty()) {
      return machine.failure(
          "no Pi answers from this machine after the restart",
          Remedy.of(
              "%s, then run: %s\nonly if its network works, switch %s off and on. %s",
              SilentMembers.checkThisMachine(), Remedies.UP, machine.name(), repair));
    }
    String cause = "it has not come back after the restart";
    boolean doOthersWork = answering.stream().anyMatch(host -> host.report().isHealthy());
    return machine.failure(
        doOthersWork ? cause + ". The others keep working" : cause,
        repair.after("switch it off and on. "));
  }

  private ReachedHost awaitEtcd(Deadline end) {
    Progress view = context.view();
    view.step(
        machine.destination(),
        "restarted; waiting for its etcd" + WaitTime.of(end.waited(), end.timeout()));
    String shown = "";
    do {
      context.clock().sleep(PAUSE);
      Optional<ReachedHost> host = reach();
      if (host.filter(found -> found.report().isHealthy()).isPresent()) {
        return host.get();
      }
      String reason = host.map(MachineRestart::reason).orElse("the Pi has stopped answering");
      if (!reason.equals(shown)) {
        view.substep(machine.destination(), reason);
        shown = reason;
      }
    } while (!end.isOver());
    throw machine.failure(
        "it has restarted, but its etcd is not healthy: " + shown,
        Remedies.UP.after("repair it: "));
  }

  /** Returns why the etcd of a host is not healthy, as far as the host tells. */
  private static String reason(ReachedHost host) {
    if (host.report().etcd().version().isPresent()) {
      return !host.report().etcd().hasLeader()
          ? "it runs, but has no leader"
          : "it runs, but fails its health check";
    }
    try {
      String said = host.ask("etcd's state", HostScript.ETCD_REASON.call());
      return said.isEmpty()
          ? "it has started, but does not answer"
          : SafeText.text(said, LONGEST_REASON);
    } catch (HostFailure e) {
      return "the Pi does not say why";
    }
  }

  /** Restores what a machine loses by a restart: the lock of this run, and the time. */
  private void prepare(ReachedHost restarted) {
    context.view().summary().restarted(restarted);
    if (machine.isMember()) {
      HostSurvey.lockAgain(restarted);
    }
    if (restarted.isBehind(context.clock().now())) {
      restarted.setClock(context.clock().now());
    }
  }

  /** Returns true after a warning that the other members have lost their majority. */
  private boolean warnOfOutage() {
    List<ReachedHost> others = machines.healthyWithout(machine);
    // One round may fail while they elect a leader.
    boolean isOut =
        !others.isEmpty()
            && announced.isEmpty()
            && Stream.of(others, others).noneMatch(round -> ListedMembers.of(round).areKnown());
    if (isOut) {
      context
          .view()
          .say(
              "warning: another member has failed, so etcd and K3s are down. Switch %s on now"
                  .formatted(machine.name()));
    }
    return isOut;
  }

  /**
   * Switches it off, and returns once it no longer answers.
   *
   * @throws HostFailure if it still answers after some minutes
   */
  void switchOff() {
    takeDown("switching off" + WaitTime.of(context.line().timeout()), StopPermit::switchOff);
    Deadline end = Deadline.in(context.clock(), context.line().timeout());
    if (!end.await(PAUSE, () -> reach().isEmpty())) {
      throw machine.failure(
          "it does not switch off", "pull its plug, then run the same command again");
    }
  }

  /**
   * Asks both gates, ends the pods, and gives the order. Another member may fail while the pods
   * end, so etcd's gate has the last word. K3s' gate cannot be asked again, since a node without
   * its containerd looks down.
   */
  private void takeDown(String message, Consumer<StopPermit> order) {
    machines.gate(context).permitReboot(machine.host());
    boolean mayHavePods = machine.host().report().k3s().isInstalled();
    if (!mayHavePods) {
      orderIfPermitted(message, order);
      return;
    }
    askEtcdGate();
    RemainingPods pods = new RemainingPods(machine.host(), context.view());
    try {
      pods.end();
      orderIfPermitted(message, order);
    } catch (HostFailure e) {
      pods.resume();
      throw e;
    }
  }

  private void orderIfPermitted(String message, Consumer<StopPermit> order) {
    StopPermit permit = askEtcdGate();
    context.view().step(machine.destination(), message);
    order.accept(permit);
  }

  private StopPermit askEtcdGate() {
    return MemberGate.toStop(machine.host(), machines.healthyWithout(machine), announced);
  }

  private Optional<ReachedHost> reach() {
    return HostSurvey.poll(context.ssh(), List.of(machine.destination()), context.terminal())
        .awaited();
  }

  private boolean hasRestarted(HostReport report) {
    return !report.boot().equals(machine.host().report().boot());
  }

  /**
   * Waits for K3s if it ran there before, or should have.
   *
   * @param after the machine as it was reached last
   */
  void awaitNode(Machine after) {
    if (K3sService.on(machine.host()).isEmpty()
        && (machine.node().isEmpty() || !machine.host().report().k3s().isInstalled())) {
      return;
    }
    context.view().step(machine.destination(), "waiting for its K3s node");
    // K3s may still be starting, so the earlier report tells where its files are.
    ReachedHost host =
        new ReachedHost(after.destination(), after.host().remote(), machine.host().report());
    machines.gate(context).await(host);
  }
}
