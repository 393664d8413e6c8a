package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.NodeDrainer.Pod;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Works on one machine after the other, and stops at the first trouble. */
final class RollingUpdate {
  private final UpContext context;
  private final List<PendingWork> tasks;
  private final Optional<RequestedRestarts> restarts;
  private final boolean isAgreed;
  private final Progress view;
  private Machines machines;
  private final List<PendingWork> finished = new ArrayList<>();
  private final List<Machine> restarted = new ArrayList<>();
  private Set<MemberGate.Interruption> announced = Set.of();

  /**
   * @param machines all machines, also those without a task
   * @param restarts the restarts that the owner has asked for; empty if it was something else
   * @param isAgreed true to ask nothing
   */
  RollingUpdate(
      UpContext context,
      Machines machines,
      List<PendingWork> tasks,
      Optional<RequestedRestarts> restarts,
      boolean isAgreed) {
    this.context = context;
    this.machines = machines;
    this.tasks = tasks;
    this.restarts = restarts;
    this.isAgreed = isAgreed;
    this.view = context.view();
  }

  /** Returns the machines as they were reached last. */
  Machines machines() {
    return machines;
  }

  private ReachedHost member() {
    return machines.memberBeside(tasks.get(0).machine());
  }

  /** Returns why it must not begin. */
  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    tasks.forEach(task -> problems.addAll(task.problems()));
    pods(pod -> !pod.hasController())
        .forEach((machine, names) -> problems.add(lonePods(machine.host(), names)));
    return problems;
  }

  /** Returns the tasks that have ended well. */
  List<PendingWork> finished() {
    return finished;
  }

  /** Returns the machine that has restarted, but has not become healthy. */
  Optional<Machine> unhealthy() {
    return restarted.stream()
        .filter(
            one -> finished.stream().noneMatch(task -> task.machine().name().equals(one.name())))
        .findFirst();
  }

  /** Returns whether each machine has had its turn, even if the last one is not healthy yet. */
  boolean isDone() {
    return finished.size() + unhealthy().stream().count() == tasks.size();
  }

  /** Asks the gates for the first machine, which spares the owner a needless question. */
  void check() {
    announcePause();
    permit(tasks.get(0));
  }

  /** Does everything, prints a failure, and returns the exit code. */
  int run() {
    int exit = ExitCode.OK;
    try {
      begin();
      tasks.forEach(this::run);
      view.end();
    } catch (HostFailure e) {
      StepFailure failure = StepFailure.of(e);
      view.end();
      view.say(failure.text());
      if (!failure.cancels() && !isDone()) {
        view.say(
            Remedy.of("Nothing else was touched. To continue: %s", context.unfinished().again()));
      }
      exit = failure.cancels() ? failure.exit() : ExitCode.FAILED;
    }
    if (restarts.isPresent() && isDone()) {
      RequestedRestarts.forget(member(), view);
    }
    return exit;
  }

  private void begin() {
    if (tasks.stream().anyMatch(PendingWork::mayRestart)) {
      check();
      if (isAgreed) {
        tasks.forEach(task -> task.caveat().ifPresent(view::say));
      } else if (!isConfirmed()) {
        throw StepFailure.declined("No machine was touched.", context.terminal());
      }
      context.saveSnapshot("that", machines.healthyBeside(tasks.get(0).machine()).toList());
    }
    if (restarts.isPresent()) {
      restarts.get().save(member());
    } else if (tasks.stream().anyMatch(task -> task.work() == Work.UPDATE)) {
      // The reboots of an update must not count for a shutdown that was interrupted.
      RequestedRestarts.forget(member(), view);
    }
    view.resume(machines.all().stream().map(Machine::host).toList());
  }

  private void run(PendingWork task) {
    MachineSteps steps = new MachineSteps(context, permit(task), machines, announced);
    try {
      new MachineJobs(steps).run(task.work());
      finished.add(task);
    } finally {
      steps.rebooted().ifPresent(restarted::add);
      machines = steps.machines();
    }
  }

  /**
   * Asks the gates, and returns the task for the state that they have found. They are asked again
   * after the drain; this spares the pods a needless move.
   */
  private PendingWork permit(PendingWork task) {
    if (!task.mayRestart()) {
      return task;
    }
    MemberGate.toStop(task.machine().host(), machines.healthyWithout(task.machine()), announced);
    if (!task.machine().isDown()) {
      MemberGate.requireNoCopying(machines.all().stream().map(Machine::host).toList());
    }
    return task.withK3s(machines.gate(context).permitReboot(task.machine().host()));
  }

  /** Says so if the cluster is too small to do without a member that restarts. */
  private void announcePause() {
    tasks.stream()
        .filter(task -> task.mayRestart() && task.machine().isMember())
        .findFirst()
        .flatMap(task -> MemberGate.smallCluster(task.machine().host()))
        .ifPresent(
            members -> {
              view.say(
                  "With %s, etcd and K3s pause while one restarts."
                      .formatted(members == 1 ? "one member" : members + " members"));
              announced = Set.of(MemberGate.Interruption.SMALL_CLUSTER);
            });
  }

  /** Returns the pods that fit, by the machine on which they are. */
  private Map<Machine, String> pods(Predicate<Pod> which) {
    Map<Machine, String> found = new LinkedHashMap<>();
    for (PendingWork task : tasks.stream().filter(PendingWork::drains).toList()) {
      String names =
          machines.podsOf(task.machine()).map(NodeDrainer::all).orElse(List.of()).stream()
              .filter(which)
              .map(Pod::name)
              .collect(Collectors.joining(", "));
      if (!names.isEmpty()) {
        found.put(task.machine(), names);
      }
    }
    return found;
  }

  private static Problem lonePods(ReachedHost host, String names) {
    return host.problem(
        "nothing would start these pods again elsewhere: " + names,
        "delete them, or run them from a Deployment, then run the same command again");
  }

  private boolean isConfirmed() {
    List<String> lines = new ArrayList<>();
    tasks.forEach(task -> lines.add("%s: %s".formatted(task.machine().name(), task.words())));
    pods(Pod::losesData)
        .forEach(
            (machine, names) ->
                lines.add(
                    "These pods on %s lose the files in their emptyDir volumes: %s"
                        .formatted(machine.name(), names)));
    if (tasks.stream().anyMatch(PendingWork::drains)) {
      lines.add("A node is drained first: its pods move to other Pis, or wait for it.");
    }
    tasks.forEach(task -> task.caveat().ifPresent(lines::add));
    lines.forEach(view::say);
    return view.confirm(
        tasks.size() == 1 ? "Continue?" : "Do this on one machine after the other?");
  }
}
