package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Leaves K3s agents that were named like members to a later step, which repairs them. */
public record SetAgentsApart(UpContext context) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.nothing(now.with(new AgentAdmission(context).withoutAgents(now.survey())));
  }

  @Override
  public Fleet run(Fleet now) {
    AgentAdmission agents = new AgentAdmission(context);
    agents.forgetMembers();
    agents.saveLogins(now.survey());
    return now.with(agents.withoutAgents(now.survey()));
  }
}
