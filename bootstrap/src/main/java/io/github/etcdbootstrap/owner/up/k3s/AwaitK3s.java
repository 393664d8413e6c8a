package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Waits for each K3s that runs but does not work, and says why if it stays so. It follows all steps
 * that may cure one.
 */
public record AwaitK3s(UpContext context, HostRole role) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    return Changes.NONE.then(now -> await(now, K3sGate.of(context, now.hosts())));
  }

  private Changes await(Fleet fleet, K3sGate gate) {
    return Changes.together(
        fleet.usable(role).stream()
            .filter(host -> !fleet.hasFailed(host) && isInDoubt(host, fleet))
            .map(host -> new HostChange(host, "", () -> await(host, gate))));
  }

  private void await(ReachedHost host, K3sGate gate) {
    context.view().detail(host.destination(), "checking K3s");
    if (gate.isReady(host)) {
      context.view().finish(host.destination(), "its node is ready");
    } else {
      context.view().step(host.destination(), "waiting for K3s");
      gate.await(host);
    }
  }

  /**
   * The node of an agent is all that shows of it, and looks ready for a minute after it has died.
   */
  private boolean isInDoubt(ReachedHost host, Fleet fleet) {
    HostReport report = host.report();
    if (role == HostRole.AGENT) {
      return report.hasK3s();
    }
    return report.isK3sRespawning()
        || fleet
            .nodes()
            .server(host)
            .map(node -> report.hasK3s() && (!node.isReady() || !report.answersAsK3s()))
            .orElse(report.runsK3s() && report.isK3sInFirstStart());
  }
}
