package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Updates or restarts the system of one machine after the other, as far as the gates permit.
 * Without a request it finishes what an interrupted run has left.
 *
 * @param afterRestarts follows once the machines have shown that they boot
 */
public record UpdateSystems(
    UpContext context, SystemRequest request, boolean yes, FleetStep afterRestarts)
    implements FleetStep {

  private static final Set<Subject> CURED_BY_REBOOT =
      Set.of(Subject.K3S_SERVERS, Subject.K3S_AGENTS, Subject.HEALTH);

  @Override
  public Changes changes(Fleet before) {
    Optional<Machine> down = downMemberToRestart(before);
    if (down.isPresent()) {
      return Changes.of(
          List.of(down.get().name() + ": restart"), now -> restartAlone(down.get(), now));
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
    Machines machines = Machines.of(fleet, K3sNodes.ofAny(fleet.healthy())).sickFirst(context);
    if (!mayBegin(fleet, machines)) {
      return uncordon(machines, notes).then(any -> touchNothing());
    }
    return fleet.healthy().isEmpty()
        ? Changes.NONE.then(any -> touchNothing())
        : work(fleet, machines, notes);
  }

  /**
   * The gates alone decide about a single Pi, whose fault the job may cure. A job for all needs all
   * to answer. An update also needs etcd and the needs of K3s in order, or K3s may fail on the new
   * kernel.
   */
  private boolean mayBegin(Fleet fleet, Machines machines) {
    boolean doMembersAnswer = fleet.survey().missing().isEmpty();
    if (request.only().isPresent()) {
      return doMembersAnswer
          || !request.isRestart()
          || machines.all().stream().anyMatch(machine -> machine.isNamedIn(request));
    }
    boolean mayUpdate =
        fleet.allUsable().size() == fleet.all().size()
            && !fleet.failures().include(Subject.K3S_NEEDS);
    return doMembersAnswer
        && (fleet.survey(HostRole.AGENT).missing().isEmpty() || !request.isWanted())
        && (request.isRestart() || mayUpdate);
  }

  private Changes work(Fleet fleet, Machines machines, MaintenanceRecords notes) {
    Optional<RequestedRestarts> restarts = restarts(machines);
    List<PendingWork> tasks = tasks(machines, notes, restarts);
    if (tasks.isEmpty()) {
      return Changes.NONE
          .thenRun(
              () -> {
                if (restarts.isPresent()) {
                  RequestedRestarts.forget(fleet.usable().get(0), context.view());
                  context.view().say("All have restarted since the same command was interrupted.");
                } else if (request.isWanted()) {
                  context.view().say("The system of all machines is up to date.");
                }
              })
          .finishing(SystemRequest.class);
    }
    RollingUpdate round =
        new RollingUpdate(context, machines, tasks, restarts, yes || !request.isWanted());
    List<Problem> problems = round.problems();
    if (!problems.isEmpty()) {
      problems.forEach(context.view()::say);
      Fleet refused = fleet.withFailure(Subject.SYSTEM, ExitCode.REFUSED);
      return Changes.found(refused).then(any -> uncordon(machines, notes));
    }
    return Changes.of(
            tasks.stream()
                .map(task -> task.machine().host().label() + ": " + task.words())
                .toList(),
            now -> run(round, now))
        .expecting(
            now -> {
              if (!now.isForecast()) {
                round.check();
              }
              return now;
            });
  }

  private Changes run(RollingUpdate round, Fleet before) {
    int exit = round.run();
    Machines machines = round.machines().again();
    Fleet fleet =
        round
            .unhealthy()
            .map(machine -> before.withFailure(Subject.HEALTH, machine.destination(), exit))
            .orElseGet(() -> before.withFailure(Subject.SYSTEM, exit));
    for (PendingWork task : round.finished()) {
      boolean isAllCured =
          task.work() == SystemRequest.Work.REPLACE || task.mayRestart() && task.machine().isDown();
      if (isAllCured || task.mayRestart() && task.machine().isSick()) {
        fleet =
            fleet.withCured(
                task.machine().host(), isAllCured ? Set.of(Subject.values()) : CURED_BY_REBOOT);
      }
    }
    fleet = with(machines, round.isDone() ? fleet.withDone(SystemRequest.class) : fleet);
    boolean hasRestarted =
        round.isDone() && request.isWanted() && request.work() != SystemRequest.Work.REPLACE;
    return Changes.found(fleet)
        .then(now -> uncordon(machines, now.stored().notes()))
        .then(hasRestarted ? afterRestarts : any -> Changes.NONE);
  }

  private static Fleet with(Machines machines, Fleet before) {
    Fleet fleet = before;
    for (HostRole role : HostRole.values()) {
      fleet = fleet.with(role, new HostSurvey(machines.hosts(role), fleet.survey(role).missing()));
    }
    return fleet;
  }

  /** Fails if there is a request, since it is not carried out. */
  private Changes touchNothing() {
    if (request.isWanted()) {
      throw new StepFailure(
          ExitCode.FAILED,
          Remedy.of(
              "No machine was touched, since not all are healthy. Once they are:\n  %s",
              context.unfinished().again()));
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
                          machines.uncordon(machine);
                          notes.save(
                              notes.about(machine.name()).opened(), machines.memberBeside(machine));
                        })));
  }

  /** Returns the member that the owner wants to restart or switch off, if its etcd is down. */
  private Optional<Machine> downMemberToRestart(Fleet fleet) {
    return fleet.hosts().stream()
        .filter(host -> request.isRestart() && !fleet.usable().contains(host))
        .map(host -> new Machine(host, true, Optional.empty()))
        .filter(machine -> machine.isNamedIn(request))
        .map(machine -> machine.with(machine.host().again()))
        .filter(Machine::isDown)
        .findFirst();
  }

  /** Restarts a member that is down. That may repair it, so it needs neither etcd nor K3s. */
  private Changes restartAlone(Machine down, Fleet fleet) {
    StepFailure.refuseUnless(
        yes
            || context
                .view()
                .confirm(
                    "%s is down, so its node is not drained. Restart it?".formatted(down.name())));
    context.view().resume(List.of(down.host()));
    Machines machines = Machines.of(fleet, K3sNodes.NONE).with(down);
    MachineRestart restart = new MachineRestart(context, down, machines, Set.of());
    boolean isShutdown = request.work() == SystemRequest.Work.OFF;
    Machine after = isShutdown ? restart.powerOffAndWaitForBoot() : restart.reboot();
    context.view().end();
    context
        .view()
        .say(Remedy.of("%s is healthy again. Check the rest: %s", down.name(), Remedies.UP));
    return Changes.found(
            with(machines.with(after), fleet.withCured(down.host(), Set.of(Subject.ETCD))))
        .finishing(SystemRequest.class);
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
            .filter(machine -> request.only().isEmpty() || machine.isNamedIn(request))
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
                request.work(),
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
          .map(machine -> new CardReplacement(machine, machines.memberBeside(machine)))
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
