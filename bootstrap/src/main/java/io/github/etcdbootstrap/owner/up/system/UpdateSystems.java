package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Updates or restarts the system of one machine after the other, each only while all others are
 * healthy. Without a request it finishes what an interrupted run has left.
 *
 * @param afterRestarts follows once the machines have shown that they boot
 */
public record UpdateSystems(
    UpContext context, SystemRequest request, boolean yes, FleetStep afterRestarts)
    implements FleetStep {

  @Override
  public Changes changes(Fleet before) {
    Optional<Machine> down = downMemberToRestart(before);
    if (down.isPresent()) {
      return Changes.here(down.get().name() + ": restart", () -> restartAlone(down.get()));
    } else if (before.usable().isEmpty()) {
      return touchNothing();
    }
    MaintenanceRecords notes = before.stored().notes();
    Optional<String> away = awaitingCard(before, notes);
    if (away.isPresent()) {
      return Changes.NONE.thenRun(
          () -> context.view().sayLast(() -> CardReplacement.farewell(away.get(), context)));
    } else if (!request.isWanted() && !notes.areUnfinished()) {
      return Changes.NONE;
    }
    Fleet fleet = before.lookAgain(before.all());
    HostSurvey agents = fleet.survey(HostRole.AGENT);
    Machines machines = Machines.of(fleet.hosts(), agents.hosts());
    boolean isAllWell =
        fleet.isGoingWell()
            && fleet.survey().missing().isEmpty()
            && (agents.missing().isEmpty() || request.only().isPresent() || !request.isWanted());
    // A card that is about to die is often why not all is well. The gate still decides.
    if (!isAllWell && request.work() != SystemRequest.Work.REPLACE) {
      return uncordon(machines, notes).then(any -> touchNothing());
    }
    return fleet.healthy().isEmpty()
        ? Changes.NONE.then(any -> touchNothing())
        : work(fleet, machines, notes);
  }

  private Changes work(Fleet fleet, Machines machines, MaintenanceRecords notes) {
    Optional<RequestedRestarts> restarts = restarts(machines);
    List<PendingWork> tasks = tasks(machines, notes, restarts);
    if (tasks.isEmpty()) {
      return Changes.NONE.thenRun(
          () -> {
            if (restarts.isPresent()) {
              RequestedRestarts.forget(fleet.usable().get(0));
              context.view().say("All have restarted since the same command was interrupted.");
            } else if (request.isWanted()) {
              context.view().say("The system of all machines is up to date.");
            }
          });
    }
    RollingUpdate round =
        new RollingUpdate(context, machines, tasks, restarts, yes || !request.isWanted());
    List<Problem> problems = round.problems();
    if (!problems.isEmpty()) {
      problems.forEach(context.view()::say);
      Fleet refused = fleet.withExit(ExitCode.REFUSED);
      return Changes.found(refused).then(any -> uncordon(machines, notes));
    }
    return Changes.of(
        tasks.stream().map(task -> task.machine().host().label() + ": " + task.words()).toList(),
        now -> run(round, now));
  }

  private Changes run(RollingUpdate round, Fleet before) {
    int exit = round.run();
    Machines machines = round.machines().again();
    Fleet fleet = before.withExit(exit);
    for (HostRole role : HostRole.values()) {
      List<ReachedHost> hosts =
          machines.all().stream()
              .filter(one -> one.isMember() == (role == HostRole.MEMBER))
              .map(Machine::host)
              .toList();
      fleet = fleet.with(role, new HostSurvey(hosts, fleet.survey(role).missing()));
    }
    boolean hasRestarted =
        exit == ExitCode.OK && request.isWanted() && request.work() != SystemRequest.Work.REPLACE;
    return Changes.found(fleet)
        .then(now -> uncordon(machines, now.stored().notes()))
        .then(hasRestarted ? afterRestarts : any -> Changes.NONE);
  }

  /** Fails if there is a request, since it is not carried out. */
  private Changes touchNothing() {
    if (request.isWanted()) {
      throw new StepFailure(
          ExitCode.FAILED,
          "No machine was touched, since not all are healthy. Once they are:\n  "
              + context.next().again(Stream.of()));
    }
    return Changes.NONE;
  }

  /**
   * Uncordons the nodes that this program has cordoned. The note of an unfinished update stays for
   * a later run.
   */
  private static Changes uncordon(Machines machines, MaintenanceRecords notes) {
    return Changes.inTurn(
        machines.all().stream()
            .filter(machine -> notes.about(machine.name()).isUnfinished())
            .map(
                machine ->
                    new HostChange(
                        machine.host(),
                        "uncordon",
                        () -> {
                          machines.open(machine);
                          notes.save(
                              notes.about(machine.name()).opened(), machines.memberBeside(machine));
                        })));
  }

  /** Returns the member that the owner wants to restart or switch off, if its etcd is down. */
  private Optional<Machine> downMemberToRestart(Fleet fleet) {
    return fleet.hosts().stream()
        .filter(host -> request.isRestart() && !fleet.usable().contains(host))
        .map(host -> new Machine(host, true, Optional.empty()))
        .filter(machine -> request.only().filter(machine::isMeantBy).isPresent())
        .map(machine -> machine.with(machine.host().again()))
        .filter(Machine::isDown)
        .findFirst();
  }

  /** Restarts a member that is down. That may repair it, so it needs neither etcd nor K3s. */
  private void restartAlone(Machine down) {
    StepFailure.refuseUnless(
        yes || context.view().confirm("%s is down. Restart it?".formatted(down.name())));
    context.view().resume(List.of(down.host()));
    new MachineRestart(context, down, List.of(), Set.of())
        .run(request.work() == SystemRequest.Work.OFF);
    context.view().end();
    context
        .view()
        .say("%s is healthy again. Check the rest: %s".formatted(down.name(), context.next()));
  }

  /**
   * Returns the machine that is meant if an earlier run has already switched it off for a new card.
   */
  private Optional<String> awaitingCard(Fleet fleet, MaintenanceRecords notes) {
    return request.work() != SystemRequest.Work.REPLACE
        ? Optional.empty()
        : notes.all().values().stream()
            .filter(note -> note.state() == SystemNote.State.AWAITING_CARD)
            .map(SystemNote::machine)
            .filter(name -> request.only().filter(typed -> typed.host().equals(name)).isPresent())
            .filter(name -> fleet.hosts().stream().noneMatch(host -> host.name().equals(name)))
            .findFirst();
  }

  /** Returns the machines that the request is about. */
  private List<Machine> meant(Machines machines) {
    List<Machine> meant =
        machines.all().stream()
            .filter(machine -> request.only().filter(typed -> !machine.isMeantBy(typed)).isEmpty())
            .toList();
    if (meant.isEmpty()) {
      throw new BadInput(
          "%s is not a Pi of this cluster, or does not answer"
              .formatted(request.only().orElseThrow()),
          "switch it on, or name one of these: "
              + machines.all().stream().map(Machine::name).collect(Collectors.joining(", ")));
    }
    return meant;
  }

  private Optional<RequestedRestarts> restarts(Machines machines) {
    return request.isRestart()
        ? Optional.of(
            RequestedRestarts.of(
                meant(machines),
                machines.memberBeside(machines.all().get(0)),
                context.clock().now()))
        : Optional.empty();
  }

  private List<PendingWork> tasks(
      Machines machines, MaintenanceRecords notes, Optional<RequestedRestarts> restarts) {
    List<Machine> meant = meant(machines);
    PendingWork.requireCurrentRelease(meant, request);
    if (request.work() == SystemRequest.Work.REPLACE) {
      return meant.stream()
          .map(
              machine ->
                  new CardReplacement(machine, machines.memberBeside(machine), context.next()))
          .map(card -> PendingWork.of(card, notes))
          .toList();
    }
    return HostTasks.map(
            meant,
            machine -> PendingWork.of(machine, notes.about(machine.name()), request, restarts))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }
}
