package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Gives K3s what it needs of Alpine on the members where it is installed, without restarting it.
 * The command `k3s` does that for a new server.
 */
public record MeetK3sNeeds(Progress view) implements FleetStep {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.ofHosts(host -> host.report().hasK3s() ? plan(host) : Optional.empty(), fleet);
  }

  /** Returns what {@link #meet} would change on a host; empty if nothing. */
  public static Optional<String> plan(ReachedHost host) {
    return lacksSomething(host)
        ? Optional.of("give K3s what it needs of Alpine")
        : Optional.empty();
  }

  static boolean lacksSomething(ReachedHost host) {
    return !host.report().has(Program.k3sNeedsScript())
        || !host.report().k3sNeeds().missing().isEmpty();
  }

  @Override
  public Fleet run(Fleet fleet) {
    int exit = ExitCode.OK;
    for (ReachedHost host : fleet.isLastPass() ? fleet.succeeded() : List.<ReachedHost>of()) {
      try {
        if (host.report().hasK3s()) {
          meet(host);
        }
      } catch (HostFailure e) {
        view.say(e.problem());
        exit = ExitCode.FAILED;
      }
    }
    return fleet.withExit(exit);
  }

  /**
   * Meets the needs on a server or an agent, also before K3s is installed there.
   *
   * @throws HostFailure if K3s would start without them, or cannot start
   */
  public void meet(ReachedHost host) {
    // The report has the needs only where K3s is installed.
    boolean isMet = host.report().hasK3s() && !lacksSomething(host);
    Optional<Problem> missingDisk =
        (isMet ? host.report().k3sNeeds() : runScript(host)).missingDisk();
    if (missingDisk.isPresent()) {
      throw new HostFailure(host.problem(missingDisk.get().cause(), missingDisk.get().remedy()));
    }
  }

  /** Returns the needs that are left. */
  private K3sNeeds runScript(ReachedHost host) {
    NodeFile script = Program.k3sNeedsScript();
    if (!host.report().has(script)) {
      host.receive(new HostFiles(List.of(script), List.of()));
    }
    Commands.Outcome met = host.run(HostScript.K3S_NEEDS.call("meet").within(TIMEOUT));
    host.requireSuccess(
        met,
        "Alpine cannot be prepared for K3s",
        "check whether its card is full or worn out, then run the same command again");
    if (host.report().hasK3s()) {
      view.summary().done("prepared Alpine for K3s", host);
    }
    return K3sNeeds.read(met.out().lines().toList());
  }
}
