package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.model.SystemNote.State;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.EtcdContents;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.LastCopy;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Updates or restarts one machine: its pods leave, and come back once it is healthy.
 *
 * @param machines all machines that answer
 * @param announced the interruptions of the cluster that the owner has agreed to
 */
record MachineUpdater(
    UpContext context,
    PendingWork task,
    Machines machines,
    Set<MemberGate.Interruption> announced,
    Clock clock) {

  /**
   * Does all of it, and returns the machines that answer after that.
   *
   * @throws HostFailure if a step fails; the notes tell what is left
   */
  Machines run() {
    ReachedHost member = machines.memberBeside(machine());
    MaintenanceRecords notes = MaintenanceRecords.of(member);
    SystemNote before = notes.about(machine().name());
    task.update().map(this::installer).ifPresent(PackageInstaller::download);
    // The K3s of a member that is down cannot end its pods.
    if (task.mayRestart() && !machine().isDown() && machine().node().isPresent()) {
      notes = notes.save(before.closed(), member);

      machines.podsOf(machine()).ifPresent(pods -> pods.leave(view(), machine()));
    }
    MachineRestart restart =
        new MachineRestart(
            context, machine(), machines.healthyWithout(machine()), announced, clock);
    if (task.work() == SystemRequest.Work.REPLACE) {
      new LastCopy(machine().host())
          .make(view(), listedVolumes(member), VolumeSettings.orDefault(context.seed().folder()));
      notes.save(before.awaitingCard(machine().cardId()), member);
      restart.switchOff();
      new CardReplacement(machine(), member, context.next()).forgetWarning();
      return machines.without(machine());
    }
    boolean isUpdate = task.work() == SystemRequest.Work.UPDATE;
    boolean needsRestart = task.mayRestart();
    if (task.update().isPresent()) {
      notes = notes.save(before.updatingTo(task.update().get().release()), member);
      needsRestart = install(task.update().get()) || !isUpdate;
    }
    Machine after = needsRestart ? restart.run(task.work() == SystemRequest.Work.OFF) : machine();

    restart.awaitNode(after);
    // Another member may have failed meanwhile.
    Machines now = machines.with(after).again();
    now.open(after);
    SystemNote done = before.with(State.CURRENT);
    notes.save(task.update().isPresent() ? done.updatedOn(today()) : done, now.memberBeside(after));
    view().finish(after.destination(), isUpdate ? "updated" : "healthy");
    if (task.update().isPresent()) {
      view().summary().done("updated Alpine", after.host());
    } else if (!needsRestart && after.node().isPresent()) {
      view().summary().done("uncordoned the node", after.host());
    }
    return now;
  }

  private List<LocalVolume> listedVolumes(ReachedHost member) {
    return machine().node().stream()
        .flatMap(
            node ->
                new EtcdContents(List.of(member))
                    .volumes().stream().filter(volume -> volume.node().equals(node)))
        .toList();
  }

  private Machine machine() {
    return task.machine();
  }

  private Progress view() {
    return context.view();
  }

  private LocalDate today() {
    return LocalDate.ofInstant(clock.now(), ZoneOffset.UTC);
  }

  private PackageInstaller installer(PackageUpdate update) {
    return new PackageInstaller(machine().host(), update, view());
  }

  /** Stops the timer that restarts the machine after an update if this program has gone. */
  private void stopTimer() {
    machine().host().run(HostScript.UPDATE.call("keep"));
  }

  /**
   * Installs the packages, and returns whether the machine has to restart. If the connection is
   * lost, it finishes both by itself.
   */
  private boolean install(PackageUpdate wanted) {
    try {
      Optional<Problem> failure = installer(wanted).install();
      if (failure.isPresent()) {
        throw new HostFailure(failure.get());
      }
      tryNewLogin();
      boolean isOutdated = machine().host().again().report().value("outdated").isPresent();
      stopTimer();
      return isOutdated || wanted.hasFirmware();
    } catch (SshException e) {
      throw new HostFailure(
          machine()
              .host()
              .problem(
                  "the connection was lost during its update, which goes on there until it has"
                      + " restarted",
                  "wait a few minutes, then run the same command again"));
    }
  }

  /**
   * Makes sure that the owner gets in again after the update, while this connection still works.
   */
  private void tryNewLogin() {
    try {
      machine().host().remote().newLogin(Optional.empty());
    } catch (HostFailure e) {
      stopTimer();
      throw new HostFailure(
          machine()
              .host()
              .problem(
                  "it was not restarted, since its ssh server rejects all logins after the update: "
                      + e.problem().cause(),
                  "repair the ssh server at the machine itself, then run the same command again"));
    }
  }
}
