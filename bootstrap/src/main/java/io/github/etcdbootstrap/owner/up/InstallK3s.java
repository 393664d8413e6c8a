package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.agent.AgentRun;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.K3sReconfiguration;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.K3sSetup;
import io.github.etcdbootstrap.owner.up.restore.RestoreFinisher;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import java.util.List;

/**
 * Installs or upgrades K3s, or changes its options, if that was typed. Otherwise brings it back
 * where it is missing, and updates the kubeconfig: its server may be the host that is off.
 *
 * @param alpine installs Alpine on agents, which are upgraded with the servers
 */
record InstallK3s(UpContext context, K3sRequest request, AlpineInstallation alpine, Clock clock)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    K3sNodes nodes = K3sNodes.ofAny(fleet.healthy());
    // K3s is not installed while a member has a problem.
    boolean isHealthy = fleet.exit() == ExitCode.OK || fleet.exit() == ExitCode.CHANGES_PENDING;
    return StepPlan.changes(
            k3s(nodes, List.of()).plan(fleet.hosts(), request.isWanted() && isHealthy), fleet)
        .and(new K3sReconfiguration(context, request, nodes).plan(fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (!fleet.isLastPass()) {
      return fleet;
    }
    List<ReachedHost> members = fleet.usable();
    K3sNodes nodes = K3sNodes.ofAny(members);
    K3sSetup k3s = k3s(nodes, members);
    K3sReconfiguration options = new K3sReconfiguration(context, request, nodes);
    requireNoStoppedK3s(members);
    if (!options.admits(members)) {
      return fleet.withExit(ExitCode.REFUSED);
    }
    int exit =
        Lockout.admitsTokenRepair(context.seed(), members)
            ? k3s.repairAgentToken(members)
            : ExitCode.OK;
    if (exit == ExitCode.OK && isNext(fleet, nodes)) {
      exit = k3s.run(fleet.hosts(), clock.now());
    } else if (exit == ExitCode.OK && !nodes.all().isEmpty()) {
      exit = k3s.repair(members);
    }
    return fleet.withExit(exit == ExitCode.OK ? options.run(members, clock.now()) : exit);
  }

  /** K3s must not start where a restore has stopped it before its volumes are back. */
  private static void requireNoStoppedK3s(List<ReachedHost> members) {
    for (ReachedHost host : members) {
      if (host.report().hasStoppedK3s() && host.again().report().hasStoppedK3s()) {
        throw new NoAnswer(
            host.label() + ": it is unknown whether the volumes of its K3s are complete",
            "run the same command again");
      }
    }
  }

  /**
   * Returns whether K3s is to be installed now: because that was typed, or because it belongs to
   * the data that was restored.
   */
  boolean isNext(Fleet fleet, K3sNodes nodes) {
    boolean hasK3s = fleet.hosts().stream().anyMatch(host -> nodes.server(host).isPresent());
    return context.outcome(fleet.survey(), fleet.results()).succeeded()
        && fleet.hasLeader()
        && (request.isWanted() || !hasK3s && RestoreFinisher.of(context).isForK3s(fleet.hosts()));
  }

  private K3sSetup k3s(K3sNodes nodes, List<ReachedHost> members) {
    return new K3sSetup(
        context.seed(),
        context.seed().spec().map(ClusterSpec::members).orElse(List.of()),
        request,
        nodes,
        () -> new AgentRun(context, alpine, request).run(List.of(), members),
        context.view(),
        context.line().next(),
        clock);
  }
}
