package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Refuses members that were named as K3s agents.
 *
 * @param typed the hosts that become agents
 */
public record CheckNewAgents(UpContext context, List<Destination> typed) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    checked(fleet);
    return StepPlan.nothing(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    new AgentAdmission(context).saveLogins(checked(fleet));
    return fleet;
  }

  private HostSurvey checked(Fleet fleet) {
    if (typed.isEmpty()) {
      return new HostSurvey(List.of(), List.of());
    }
    HostSurvey agents = HostSurvey.of(context.ssh(), typed, context.terminal(), context.view());
    new AgentAdmission(context).check(agents, fleet.survey());
    return agents;
  }
}
