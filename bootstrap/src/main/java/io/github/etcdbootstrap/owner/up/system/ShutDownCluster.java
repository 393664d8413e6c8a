package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.files.SingleRun;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.HostShutdown.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Switches all Pis off, after saving a backup on this machine. A UPS may be running out, so it
 * repairs nothing, waits for no other `up`, and goes on without a Pi or a backup that fails.
 *
 * @param grace the longest time that a pod gets to end
 */
public record ShutDownCluster(UpContext context, Duration grace, boolean yes) implements FleetStep {
  private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(90);

  /** The script cuts a shutdown short that hangs for a minute. */
  private static final Duration OFF_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Override
  public Changes changes(Fleet fleet) {
    ShutdownTargets targets = ShutdownTargets.find(context);
    context.view().end();
    if (targets.machines().isEmpty()) {
      return Changes.found(fleet.withFailure(Subject.SYSTEM, report(targets.leftOut())));
    }
    List<String> words =
        List.of(
            "save a snapshot in " + context.seed().snapshots().folder().place(),
            description(targets));
    return Changes.of(words, now -> Changes.found(shutDown(now, targets)))
        .expecting(now -> now.withFailure(Subject.SYSTEM, report(targets.leftOut())));
  }

  /** Does a whole run, unless another shutdown is running: this one would find the Pis half off. */
  public int once(IntSupplier run) {
    // A command that waits for the owner's answer must not hold up that of a UPS.
    return yes
        ? SingleRun.of(context.seed().folder().nameOf(".shutdown"), this::awaitOther, run)
        : run.getAsInt();
  }

  private boolean awaitOther(BooleanSupplier hasEnded) {
    context
        .view()
        .say("Another shutdown of this cluster is running: this one ends with its exit code.");
    return Deadline.in(
            context.clock(), grace.plus(BACKUP_TIMEOUT).multipliedBy(2).plus(OFF_TIMEOUT))
        .await(PAUSE, hasEnded);
  }

  private Fleet shutDown(Fleet fleet, ShutdownTargets targets) {
    Progress view = context.view();
    view.say(description(targets));
    if (!yes) {
      targets.leftOut().forEach(problem -> view.warning(problem.cause()));
      if (!view.confirm("Continue?")) {
        throw StepFailure.declined("No machine was touched.", context.terminal());
      }
    }
    view.resume(targets.hosts());
    view.say(backUp(targets));
    List<Problem> problems = new ArrayList<>(targets.leftOut());
    problems.addAll(switchOff(stop(targets.machines())));
    return fleet.withFailure(Subject.SYSTEM, report(problems));
  }

  private String description(ShutdownTargets targets) {
    return """
        This stops all pods, stops K3s and etcd, and switches off %s.
        The Pis send no alert for it, but a service that expects a heartbeat will.\
        """
        .formatted(names(targets.machines()));
  }

  /** Asks one member after the other for a snapshot, and returns what the owner has to know. */
  private String backUp(ShutdownTargets targets) {
    String why = "etcd runs on no member";
    // There is time for one more try after a member that hangs.
    Deadline lastTry = Deadline.in(context.clock(), BACKUP_TIMEOUT.plusSeconds(30));
    for (ReachedHost member : targets.runningMembers()) {
      context
          .view()
          .step(member.destination(), "saving a snapshot on this machine", BACKUP_TIMEOUT);
      try {
        Optional<String> file =
            HostTasks.within(
                BACKUP_TIMEOUT,
                () -> context.seed().snapshots().create("saved", member, context.clock().now()));
        if (file.isPresent()) {
          return "A snapshot of etcd is in "
              + file.get()
              + (member.report().isHealthy()
                  ? ""
                  : ". It may lack the last writes, since %s was not healthy"
                      .formatted(member.name()));
        }
        why = "it took more than %d s".formatted(BACKUP_TIMEOUT.toSeconds());
      } catch (HostFailure | BadInput e) {
        why = e.getMessage();
      }
      if (lastTry.isOver()) {
        break;
      }
    }
    return "warning: no snapshot was saved on this machine: " + why;
  }

  /** Takes all machines through the same step at the same time. */
  private List<HostShutdown> stop(List<Machine> machines) {
    List<HostShutdown> all = machines.stream().map(one -> new HostShutdown(one, grace)).toList();
    context.view().say("From here on the Pis finish by themselves if this command is interrupted.");
    await(all, Step.PODS);
    take(all, Step.SYSTEM_PODS);
    take(all.stream().filter(one -> !one.machine.isMember()).toList(), Step.K3S);
    take(all.stream().filter(one -> one.machine.isMember()).toList(), Step.K3S);
    take(all, Step.ETCD);
    return all;
  }

  private void take(List<HostShutdown> hosts, Step step) {
    hosts.forEach(HostShutdown::proceed);
    await(hosts, step);
  }

  private void await(List<HostShutdown> hosts, Step step) {
    for (HostShutdown host : hosts) {
      Machine machine = host.machine;
      boolean hasWork =
          step == Step.ETCD ? machine.isMember() : machine.host().report().k3s().isInstalled();
      if (hasWork && host.lost().isEmpty()) {
        context.view().step(machine.destination(), step.words, step.timeout(grace));
      }
    }
    HostTasks.forEach(
        hosts,
        host -> {
          host.await(step, grace);
          context
              .view()
              .idle(
                  host.machine.destination(),
                  host.lost().isEmpty() ? "waiting for the others" : "no answer");
        });
  }

  /** Returns a problem for each machine that is not known to be off. */
  private List<Problem> switchOff(List<HostShutdown> all) {
    Progress view = context.view();
    all.forEach(HostShutdown::proceed);
    List<Optional<Problem>> results =
        HostTasks.map(all, host -> host.lost().or(() -> awaitOff(host.machine)));
    view.end();
    all.stream().flatMap(host -> host.warnings().stream()).forEach(view::warning);
    List<Machine> off =
        IntStream.range(0, all.size())
            .filter(index -> results.get(index).isEmpty())
            .mapToObj(index -> all.get(index).machine)
            .toList();
    if (!off.isEmpty()) {
      view.say(
          """
          Switched off: %s. Pull the plugs once the green lights stay dark.
          Switch the Pis on in any order: the cluster comes back without a command.\
          """
              .formatted(names(off)));
    }
    return results.stream().flatMap(Optional::stream).toList();
  }

  private Optional<Problem> awaitOff(Machine machine) {
    context.view().step(machine.destination(), "switching off", OFF_TIMEOUT);
    if (Deadline.in(context.clock(), OFF_TIMEOUT).await(PAUSE, () -> isSilent(machine))) {
      context.view().idle(machine.destination(), "off");
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "%s has stopped its services, but does not seem to switch off"
                .formatted(machine.name()),
            "pull its plug; it starts as usual when it gets power again"));
  }

  private boolean isSilent(Machine machine) {
    try {
      context.ssh().connect(machine.destination(), false);
      return false;
    } catch (SshException e) {
      if (e.isRejected()) {
        // It still runs, and wants a password. sshd locks out a machine that keeps trying.
        context.clock().sleep(OFF_TIMEOUT.dividedBy(2));
      }
      return e.mayBeStarting();
    }
  }

  private int report(List<Problem> problems) {
    problems.forEach(context.view()::say);
    return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private static String names(List<Machine> machines) {
    return machines.stream().map(Machine::name).collect(Collectors.joining(", "));
  }
}
