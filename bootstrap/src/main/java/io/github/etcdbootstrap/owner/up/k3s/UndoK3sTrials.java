package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Undoes each change of K3s' files that was interrupted. The later steps then apply what the owner
 * wants now, which may also cure a K3s that does not work with its old file.
 */
public record UndoK3sTrials(UpContext context, HostRole role) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    // The change may be why K3s hangs, and the trial had the permit for this restart.
    K3sGate gate = K3sGate.of(context, fleet).exempt(K3sGate.Exemption.AGREED);
    return gate.rollout(
            fleet.usable(role).stream().filter(host -> host.report().k3s().trial().isPresent()),
            host -> undo(gate, host))
        .leadingToMore();
  }

  private static HostChange undo(K3sGate gate, ReachedHost host) {
    K3sTrial trial = new K3sTrial(gate, host, host.report().k3s().trial().orElseThrow());
    String change = "the interrupted change of " + trial.subject();
    return new HostChange(
            host, "undo " + change + ", and restart K3s", () -> trial.undo(gate.permit(host)))
        .shownAs("undoing " + change, "undid " + change);
  }
}
