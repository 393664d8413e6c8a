package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Connects to the K3s agents that have not been tried yet, and keeps all apart from the members
 * before any host is changed, so that none becomes the other one by accident. An agent is repaired
 * as one, however it was named.
 *
 * @param typed the hosts that become agents
 */
public record FindAgents(UpContext context, List<Destination> typed) implements FleetStep {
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
          Remedy.of(
              "%s is a K3s agent, and is repaired as one. To make it a member, first run: %s",
              agent.label(), removal(agent.name())));
    }
    HostSurvey known = known(fleet);
    HostSurvey asAgents =
        new HostSurvey(
            likeMembers.hosts(), likeMembers.only(list().all()::containsValue).missing());
    HostSurvey first = withMore(known.plus(asAgents.only(to -> !known.has(to))), typed.stream());
    List<String> reached = first.hosts().stream().map(ReachedHost::name).toList();
    Stream<Destination> listed =
        list().all().entrySet().stream()
            .filter(agent -> !isMember(agent.getKey(), agent.getValue()))
            .filter(agent -> !reached.contains(agent.getKey()))
            .map(Map.Entry::getValue);
    HostSurvey agents = withMore(first, listed);
    BadInput.throwIfAny(
        agents.only(typed::contains).hosts().stream()
            .flatMap(agent -> problem(agent, members).stream())
            .toList());
    return Changes.found(
            (named.isEmpty() ? fleet : fleet.with(members))
                .with(context.listedAgents())
                .with(HostRole.AGENT, agents.distinct(true)))
        .thenRun(() -> updateList(agents));
  }

  /**
   * Returns the agents that were tried before, and still belong to the cluster. One may have
   * stopped while the members were changed. A silent one is only tried again if it is expected to
   * boot.
   */
  private HostSurvey known(Fleet fleet) {
    Collection<Destination> listed = list().all().values();
    HostSurvey known =
        fleet
            .survey(HostRole.AGENT)
            .only(
                to ->
                    listed.contains(to)
                        || typed.contains(to)
                        || context.line().hosts().contains(to));
    if (!fleet.isChanged()) {
      return known;
    }
    List<PreparedCards.Card> cards = new PreparedCards(context.seed().folder()).unused();
    Predicate<Destination> boots =
        to -> typed.contains(to) || cards.stream().anyMatch(card -> to.leadsTo(card.host()));
    return new HostSurvey(known.again().hosts(), known.only(boots.negate()).missing());
  }

  private HostSurvey withMore(HostSurvey known, Stream<Destination> logins) {
    List<Destination> more = logins.filter(login -> !known.has(login)).distinct().toList();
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
    agents.hosts().stream().filter(this::isAgent).forEach(context.seed().intake()::takeAgent);
    for (Member member : context.members()) {
      list()
          .remove(member)
          .map(login -> noLongerListed(member, login))
          .ifPresent(context.view()::say);
    }
  }

  private Remedy noLongerListed(Member member, Destination login) {
    Remedy again = Remedies.UP.with("--agent " + login.login());
    return Remedy.of(
        "%s is a member, so it is no longer in the list of agents. To make it an agent:\n  %s\n  %s",
        member.name(), removal(member.name().value()), again);
  }

  private Remedy removal(String name) {
    return new Job.RemovalJob(name).asRemedy();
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
