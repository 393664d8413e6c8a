package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Set;

/** Restarts K3s on members where its certificates end soon, which renews them. */
public record RestartExpiringK3s(UpContext context, Clock clock) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.ofHosts(renewal()::plan, fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    List<ReachedHost> members = fleet.usable();
    if (!fleet.isLastPass() || members.stream().allMatch(host -> renewal().plan(host).isEmpty())) {
      return fleet;
    }
    return fleet.withExit(renewal().onMembers(members, unknownNodes(members.get(0))));
  }

  private RenewK3sCertificates renewal() {
    return new RenewK3sCertificates(context.seed(), context.view(), clock.now());
  }

  /** Returns the nodes of K3s that are neither members nor agents that `up` has set up. */
  private List<String> unknownNodes(ReachedHost member) {
    List<Member> members = context.seed().spec().orElseThrow().members();
    Set<String> agents = new AgentList(context.seed().folder()).all().keySet();
    return K3sNodes.of(member).all().stream()
        .filter(
            node ->
                members.stream().noneMatch(m -> node.isOn(m.name().value(), m.address().value())))
        .map(K3sNode::name)
        .filter(name -> agents.stream().noneMatch(name::equalsIgnoreCase))
        .toList();
  }
}
