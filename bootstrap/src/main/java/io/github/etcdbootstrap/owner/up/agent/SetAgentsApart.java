package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Leaves K3s agents that were named like members to a later step, which repairs them. */
public record SetAgentsApart(UpContext context) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(fleet.with(new AgentAdmission(context).withoutAgents(fleet.survey())));
  }

  @Override
  public Fleet run(Fleet fleet) {
    AgentAdmission agents = new AgentAdmission(context);
    agents.forgetMembers();
    agents.saveLogins(fleet.survey());
    return fleet.with(agents.withoutAgents(fleet.survey()));
  }
}
