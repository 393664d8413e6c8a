package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.model.SystemNote.State;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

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
    Set<MemberGate.Interruption> announced) {

  /**
   * Does all of it, and returns the machines that answer after that.
   *
   * @param onRestart gets the machine as soon as it is back, before its K3s is ready
   * @throws HostFailure if a step fails; the notes tell what is left
   */
  Machines run(Consumer<Machine> onRestart) {
    ReachedHost member = machines.memberBeside(machine());
    MaintenanceRecords notes = MaintenanceRecords.of(member);
    SystemNote before = notes.about(machine().name());
    task.update().ifPresent(update -> update.download(view()));

    if (task.drains()) {
      notes = notes.save(before.closed(), member);

      machines.podsOf(machine()).ifPresent(pods -> pods.leave(view(), machine()));
    }
    MachineRestart restart = new MachineRestart(context, machine(), machines, announced);
    if (task.work() == SystemRequest.Work.REPLACE) {
      CardReplacement card = new CardReplacement(machine(), member, context.next());
      new LastCopy(machine().host())
          .make(view(), card.volumes(), VolumeSettings.orDefault(context.seed().folder()));
      notes.save(before.awaitingCard(machine().cardId()), member);
      restart.switchOff();
      card.forgetWarning();
      return machines.without(machine());
    }
    boolean isUpdate = task.work() == SystemRequest.Work.UPDATE;
    boolean needsRestart = task.mayRestart();
    if (task.update().isPresent()) {
      notes = notes.save(before.updatingTo(task.update().get().release()), member);
      needsRestart = install(task.update().get()) || !isUpdate;
    }
    Machine after = needsRestart ? restart.run(task.work() == SystemRequest.Work.OFF) : machine();

    if (needsRestart) {
      onRestart.accept(after);
    }
    restart.awaitNode(after);
    // Another member may have failed meanwhile.
    Machines now = machines.with(after.withK3s(K3sState.READY)).again();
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

  private Machine machine() {
    return task.machine();
  }

  private Progress view() {
    return context.view();
  }

  private LocalDate today() {
    return LocalDate.ofInstant(context.clock().now(), ZoneOffset.UTC);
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
      wanted.install(view());
      tryNewLogin();
      boolean isOutdated = machine().host().again().report().isOutdated();
      stopTimer();
      return isOutdated || wanted.hasFirmware();
    } catch (SshException e) {
      throw machine()
          .failure(
              "the connection was lost during its update, which goes on there until it has"
                  + " restarted",
              "wait a few minutes, then run the same command again");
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
      throw machine()
          .failure(
              "it was not restarted, since its ssh server rejects all logins after the update: "
                  + e.problem().cause(),
              "repair the ssh server at the machine itself, then run the same command again");
    }
  }
}
