package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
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

/** The steps that the {@link MachineJobs} share. Each throws a {@link HostFailure} if it fails. */
final class MachineSteps {
  private final UpContext context;
  private final Progress progress;
  private final PendingWork task;
  private final Machine machine;
  private final MachineRestart restart;

  /** The member that takes the notes. */
  private final ReachedHost member;

  private final SystemNote noteBefore;
  private MaintenanceRecords notes;
  private Machines machines;
  private Optional<Machine> rebooted = Optional.empty();
  private boolean needsReboot;

  /**
   * @param machines all machines that answer
   * @param announced the interruptions of the cluster that the owner has agreed to
   */
  MachineSteps(
      UpContext context,
      PendingWork task,
      Machines machines,
      Set<MemberGate.Interruption> announced) {
    this.context = context;
    this.progress = context.view();
    this.task = task;
    this.machine = task.machine();
    this.machines = machines;
    this.restart = new MachineRestart(context, machine, machines, announced);
    this.member = machines.memberBeside(machine);
    this.notes = MaintenanceRecords.of(member);
    this.noteBefore = notes.about(machine.name());
  }

  /** Returns the machines as they were reached last, also after a step has failed. */
  Machines machines() {
    return machines;
  }

  /** Returns the machine once it has booted again, even if its K3s is not ready. */
  Optional<Machine> rebooted() {
    return rebooted;
  }

  void download() {
    task.update().ifPresent(update -> update.download(progress));
  }

  void cordonAndDrain() {
    if (task.drains()) {
      save(noteBefore.closed());
      machines.podsOf(machine).ifPresent(pods -> pods.cordonAndDrain(progress, machine));
    }
  }

  /** If the connection is lost, the machine finishes the update and reboots by itself. */
  void update() {
    if (task.update().isEmpty()) {
      return;
    }
    PackageUpdate update = task.update().get();
    save(noteBefore.updatingTo(update.release()));
    try {
      update.install(progress);
      requireNewLogin();
      needsReboot = machine.host().again().report().isOutdated() || update.hasFirmware();
      cancelRebootTimer();
    } catch (SshException e) {
      throw machine.failure(
          "the connection was lost during its update, which goes on there until it has restarted",
          "wait a few minutes, then run the same command again");
    }
  }

  /** Makes sure that the owner gets in after the update, while this connection still works. */
  private void requireNewLogin() {
    try {
      machine.host().remote().newLogin(Optional.empty());
    } catch (HostFailure e) {
      throw rejectedLogins(e.problem());
    }
  }

  /** Tries to keep the machine from rebooting. Its ssh server needs a repair either way. */
  private HostFailure rejectedLogins(Problem login) {
    String cause = "its ssh server rejects all logins after the update: " + login.cause();
    String remedy = "repair the ssh server at the machine itself, then run the same command again";
    try {
      cancelRebootTimer();
    } catch (SshException e) {
      // With both connections gone, the network may be at fault.
      return machine.failure(
          "the connection was lost after its update, so it may restart by itself, and a new login has failed: "
              + login.cause(),
          "wait a few minutes; if ssh still fails, " + remedy);
    } catch (HostFailure e) {
      return machine.failure(
          "it may restart by itself, since its timer cannot be stopped, and " + cause, remedy);
    }
    return machine.failure("it was not restarted, since " + cause, remedy);
  }

  /** Stops the timer that reboots the machine after an update if this program has gone. */
  private void cancelRebootTimer() {
    ReachedHost host = machine.host();
    host.requireSuccess(
        host.run(HostScript.UPDATE.call("keep")),
        "it is updated, and may restart by itself, since its timer for that cannot be stopped",
        "wait a few minutes, then run the same command again");
  }

  boolean needsReboot() {
    return needsReboot;
  }

  void reboot() {
    noteBoot(restart.reboot());
  }

  void powerOffAndWaitForBoot() {
    noteBoot(restart.powerOffAndWaitForBoot());
  }

  private void noteBoot(Machine after) {
    rebooted = Optional.of(after);
    machines = machines.with(after);
  }

  void waitForNode() {
    restart.awaitNode(rebooted.orElse(machine));
  }

  /** Also notes that nothing is left to do. */
  void uncordon() {
    Machine after = rebooted.orElse(machine);
    // Another member may have failed meanwhile.
    machines = machines.with(after.withK3s(K3sState.READY)).again();
    machines.uncordon(after);
    SystemNote done = noteBefore.with(SystemNote.State.CURRENT);
    if (task.update().isPresent()) {
      done = done.updatedOn(LocalDate.ofInstant(context.clock().now(), ZoneOffset.UTC));
    }
    notes = notes.save(done, machines.memberBeside(after));
    showResult(after);
  }

  private void showResult(Machine after) {
    boolean isUpdate = task.work() == SystemRequest.Work.UPDATE;
    progress.finish(after.destination(), isUpdate ? "updated" : "healthy");
    if (task.update().isPresent()) {
      progress.summary().done("updated Alpine", after.host());
    } else if (rebooted.isEmpty() && after.node().isPresent()) {
      progress.summary().done("uncordoned the node", after.host());
    }
  }

  void copyVolumes() {
    VolumeSettings settings = VolumeSettings.orDefault(context.seed().folder());
    new LastCopy(machine.host()).make(progress, card().volumes(), settings);
  }

  void powerOffForNewCard() {
    save(noteBefore.awaitingCard(machine.cardId()));
    restart.switchOff();
    card().forgetWarning(progress);
    machines = machines.without(machine);
    progress.sayLast(() -> CardReplacement.farewell(machine.name(), context));
  }

  private CardReplacement card() {
    return new CardReplacement(machine, member);
  }

  private void save(SystemNote note) {
    notes = notes.save(note, member);
  }
}
