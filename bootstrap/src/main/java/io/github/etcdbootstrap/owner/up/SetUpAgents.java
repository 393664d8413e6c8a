package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.owner.up.agent.AgentRun;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import java.util.List;

/**
 * Adds the K3s agents that were typed, and repairs all others. During a lockout, its last step does
 * that.
 *
 * @param typed the hosts that become agents
 */
record SetUpAgents(
    UpContext context, AlpineInstallation alpine, K3sRequest request, List<Destination> typed)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return agents().plan(typed, fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    boolean isNeeded =
        fleet.isLastPass() && !fleet.usable().isEmpty() && !Lockout.isRunning(context.seed());
    return isNeeded ? fleet.withExit(agents().run(typed, fleet.usable())) : fleet;
  }

  private AgentRun agents() {
    return new AgentRun(context, alpine, request);
  }
}
