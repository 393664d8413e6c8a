package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Refuses members that were named as K3s agents.
 *
 * @param typed the hosts that become agents
 */
public record CheckNewAgents(UpContext context, List<Destination> typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    checked(now);
    return Plan.nothing(now);
  }

  @Override
  public Fleet run(Fleet now) {
    new AgentAdmission(context).saveLogins(checked(now));
    return now;
  }

  private HostSurvey checked(Fleet now) {
    if (typed.isEmpty()) {
      return new HostSurvey(List.of(), List.of());
    }
    HostSurvey agents = HostSurvey.of(context.ssh(), typed, context.terminal(), context.view());
    new AgentAdmission(context).check(agents, now.survey());
    return agents;
  }
}
