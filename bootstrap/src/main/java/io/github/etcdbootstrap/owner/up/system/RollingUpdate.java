package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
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
import java.util.stream.Stream;

/** Works on one machine after the other, and stops at the first trouble. */
final class RollingUpdate {
  private final UpContext context;
  private final List<PendingWork> tasks;
  private final Optional<RequestedRestarts> restarts;
  private final boolean isAgreed;
  private final Progress view;
  private Machines machines;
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

  /** Does everything, and returns the exit code. */
  int run() {
    boolean mayRestart = tasks.stream().anyMatch(PendingWork::mayRestart);
    announcePause();
    if (mayRestart && !isAgreed && !isConfirmed()) {
      return context.declined();
    }
    if (mayRestart) {
      context.saveSnapshot("that", member());
    }
    restarts.ifPresent(wanted -> wanted.save(member()));
    view.resume(machines.all().stream().map(Machine::host).toList());
    try {
      tasks.forEach(this::run);
      view.end();
      restarts.ifPresent(done -> RequestedRestarts.forget(member()));
      tasks.stream()
          .filter(task -> task.work() == Work.REPLACE)
          .map(task -> CardReplacement.farewell(task.machine().name(), context))
          .forEach(text -> view.sayLast(() -> text));
      return ExitCode.OK;
    } catch (HostFailure e) {
      view.end();
      view.say(StepFailure.of(e).text());
      view.say("Nothing else was touched. To continue: " + context.next().again(Stream.of()));
      return ExitCode.FAILED;
    }
  }

  private void run(PendingWork task) {
    if (task.mayRestart()) {
      // The gates are asked again just before the restart. This spares the pods a needless move.
      MemberGate.toStop(task.machine().host(), announced);
      K3sGate.of(context, machines.members().map(Machine::host).toList())
          .permit(task.machine().host());
    }
    if (task.mayRestart() && !task.machine().isDown()) {
      machines.requireNotNeeded(task.machine());
    }
    machines = new MachineUpdater(context, task, machines, announced).run();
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
    for (PendingWork task :
        tasks.stream().filter(one -> one.mayRestart() && !one.machine().isDown()).toList()) {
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
    if (tasks.stream().anyMatch(task -> task.mayRestart() && task.machine().node().isPresent())) {
      lines.add("A node is drained first: its pods move to other Pis, or wait for it.");
    }
    lines.forEach(view::say);
    return view.confirm(
        tasks.size() == 1 ? "Continue?" : "Do this on one machine after the other?");
  }
}
