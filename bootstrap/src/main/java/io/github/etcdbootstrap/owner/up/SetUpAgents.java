package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.owner.up.agent.AgentRun;
import io.github.etcdbootstrap.owner.up.alpine.Installation;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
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
    UpContext context, Installation alpine, K3sRequest request, List<Destination> typed)
    implements Step {
  @Override
  public Plan plan(Fleet now) {
    return agents().plan(typed, now);
  }

  @Override
  public Fleet run(Fleet now) {
    boolean isNeeded =
        now.isLastPass() && !now.usable().isEmpty() && !Lockout.isRunning(context.seed());
    return isNeeded ? now.withExit(agents().run(typed, now.usable())) : now;
  }

  private AgentRun agents() {
    return new AgentRun(context, alpine, request);
  }
}
