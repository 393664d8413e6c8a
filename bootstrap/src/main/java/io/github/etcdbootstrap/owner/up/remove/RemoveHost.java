package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the host that the owner gives up; the rest of the run is about the others. It leaves as a
 * member if `cluster.yml` or etcd itself lists it, even if it is listed as a K3s agent too.
 *
 * @param given the host to remove, if there is one
 * @param yes remove it without a question
 */
public record RemoveHost(UpContext context, Optional<Destination> given, boolean yes, Clock clock)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    if (given.isEmpty()) {
      return StepPlan.nothing(fleet);
    }
    Destination typed = given.get();
    HostSurvey others = without(typed, fleet.survey());
    Optional<ReachedHost> host = host(typed, fleet);
    List<String> lines =
        member(typed, host, others.hosts())
            .map(self -> removal(self, host, others).plan())
            .orElseGet(() -> removal(agent(typed, host), host, others).plan());
    return StepPlan.changes(lines, fleet.with(others));
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (given.isEmpty()) {
      return fleet;
    }
    Destination typed = given.get();
    HostSurvey others = without(typed, fleet.survey());
    Optional<ReachedHost> host = host(typed, fleet);
    boolean isRemoved =
        member(typed, host, others.hosts())
            .map(self -> removal(self, host, others).run())
            .orElseGet(() -> removal(agent(typed, host), host, others).run());
    return StepRefused.unless(isRemoved, fleet.with(others));
  }

  /**
   * Returns the host if it was reached.
   *
   * @throws BadInput if it belongs to another cluster
   */
  private Optional<ReachedHost> host(Destination typed, Fleet fleet) {
    Optional<ReachedHost> host =
        fleet.hosts().stream().filter(h -> h.destination().equals(typed)).findFirst();
    BadInput.throwIfAny(PreflightResult.otherClusters(host.stream().toList(), context.seed()));
    return host;
  }

  private static HostSurvey without(Destination typed, HostSurvey survey) {
    return new HostSurvey(
        survey.hosts().stream().filter(h -> !h.destination().equals(typed)).toList(),
        survey.missing().stream().filter(h -> !h.destination().equals(typed)).toList());
  }

  private MemberRemoval removal(Member self, Optional<ReachedHost> host, HostSurvey others) {
    return new MemberRemoval(context, self, host, others.hosts(), yes, clock.now());
  }

  private AgentRemoval removal(Destination agent, Optional<ReachedHost> host, HostSurvey others) {
    return new AgentRemoval(context, agent, host, others.hosts(), yes);
  }

  /** Returns the member that runs on this host, or should run there. */
  private Optional<Member> member(
      Destination typed, Optional<ReachedHost> host, List<ReachedHost> others) {
    ClusterSpec spec = context.seed().spec().orElseThrow();
    return host.flatMap(reached -> MemberIdentity.likeliest(spec, reached.identity()))
        .or(() -> spec.members().stream().filter(typed::leadsTo).findFirst())
        .or(() -> ListedMembers.of(others).find(typed, host));
  }

  /**
   * Returns the login of the agent on this host.
   *
   * @throws BadInput if there is none
   */
  private Destination agent(Destination typed, Optional<ReachedHost> host) {
    AgentList agents = new AgentList(context.seed().folder());
    return agents
        .find(typed)
        .or(() -> host.flatMap(agents::find))
        .orElseThrow(() -> unknown(typed));
  }

  private BadInput unknown(Destination typed) {
    Stream<String> members =
        context.seed().spec().orElseThrow().members().stream().map(member -> member.name().value());
    Stream<String> agents = new AgentList(context.seed().folder()).all().keySet().stream();
    return new BadInput(
        "%s is neither a member in %s nor an agent"
            .formatted(typed.login(), context.seed().inventoryFile()),
        "name one of these: "
            + Stream.concat(members, agents).distinct().collect(Collectors.joining(", ")));
  }
}
