package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Connects to the K3s agents, and keeps them apart from the members before any host is changed, so
 * that none becomes the other one by accident. An agent is repaired as one, however it was named.
 *
 * @param typed the hosts that become agents
 * @param isNeeded tells whether any step can use the listed agents; one that is off takes seconds
 *     to give no answer
 */
public record FindAgents(UpContext context, List<Destination> typed, Predicate<Fleet> isNeeded)
    implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    Progress view = context.view();
    List<Destination> named =
        Stream.concat(
                fleet.hosts().stream().filter(this::isAgent).map(ReachedHost::destination),
                fleet.survey().missing().stream()
                    .map(HostSurvey.Missing::destination)
                    .filter(this::isAgent))
            .toList();
    HostSurvey members = fleet.survey().only(to -> !named.contains(to));
    HostSurvey likeMembers = fleet.survey().only(named::contains);
    for (ReachedHost agent : likeMembers.hosts()) {
      view.say(
          "%s is a K3s agent, and is repaired as one. To make it a member, first run: %s"
              .formatted(agent.label(), removal(agent.name())));
    }
    // An agent may have started or stopped while the members were changed.
    HostSurvey known =
        fleet.isChanged()
            ? new HostSurvey(fleet.survey(HostRole.AGENT).again().hosts(), List.of())
            : fleet.survey(HostRole.AGENT);
    HostSurvey first =
        withMore(known.plus(new HostSurvey(likeMembers.hosts(), List.of())), typed.stream());
    List<String> reached = first.hosts().stream().map(ReachedHost::name).toList();
    Stream<Destination> listed =
        list().all().entrySet().stream()
            .filter(agent -> isNeeded.test(fleet) && !isMember(agent.getKey(), agent.getValue()))
            .filter(agent -> !reached.contains(agent.getKey()))
            .map(Map.Entry::getValue);
    HostSurvey agents = withMore(first, listed);
    BadInput.throwIfAny(
        agents.only(typed::contains).hosts().stream()
            .flatMap(agent -> problem(agent, members).stream())
            .toList());
    return Changes.found(
            (named.isEmpty() ? fleet : fleet.with(members))
                .with(HostRole.AGENT, agents.distinct(true)))
        .thenRun(() -> updateList(agents));
  }

  private HostSurvey withMore(HostSurvey known, Stream<Destination> logins) {
    List<Destination> more =
        logins
            .filter(login -> known.only(login::equals).equals(HostSurvey.NONE))
            .distinct()
            .toList();
    return known.plus(HostSurvey.of(context.ssh(), more, context.terminal(), context.view()));
  }

  private Optional<Problem> problem(ReachedHost agent, HostSurvey members) {
    if (CheckAgents.isMember(agent, context)) {
      return Optional.of(CheckAgents.alreadyMember(agent, context));
    }
    return members.hosts().stream()
        .filter(host -> host.report().isOfSameMachine(agent.report()))
        .map(
            host ->
                host.problem("a host cannot be a member and an agent at once", "name it only once"))
        .findFirst();
  }

  /**
   * Saves where agents were reached, and deletes members from the list: earlier versions could make
   * an agent a member.
   */
  private void updateList(HostSurvey agents) {
    agents.hosts().stream()
        .filter(this::isAgent)
        .forEach(agent -> list().add(agent.name(), agent.destination()));
    for (Member member : context.members()) {
      list()
          .remove(member)
          .map(login -> noLongerListed(member, login))
          .ifPresent(context.view()::say);
    }
  }

  private String noLongerListed(Member member, Destination login) {
    String again = context.next().with("--agent " + login.login());
    return "%s is a member, so it is no longer in the list of agents. To make it an agent:\n  %s\n  %s"
        .formatted(member.name(), removal(member.name().value()), again);
  }

  private String removal(String name) {
    return context.next().of(new Job.RemovalJob(name));
  }

  private boolean isAgent(ReachedHost host) {
    return !CheckAgents.isMember(host, context) && list().find(host).isPresent();
  }

  private boolean isAgent(Destination login) {
    return !isMember("", login) && list().find(login).isPresent();
  }

  private boolean isMember(String name, Destination login) {
    return context.members().stream()
        .anyMatch(member -> login.leadsTo(member) || member.name().matchesHostname(name));
  }

  private AgentList list() {
    return new AgentList(context.seed().folder());
  }
}
