package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Names the agents that do not answer. This comes last, so that they stop nothing.
 *
 * @param typed the hosts that become agents; if there are any, the others are not needed
 */
public record NameMissingAgents(UpContext context, List<Destination> typed) implements FleetStep {
  @Override
  public Changes changes(Fleet before) {
    Fleet fleet = before;
    List<HostSurvey.Missing> missing = fleet.survey(HostRole.AGENT).missing();
    for (HostSurvey.Missing agent : missing) {
      if (typed.isEmpty() || typed.contains(agent.destination())) {
        context.view().say(agent.problem());
        fleet = fleet.withFailure(Subject.HEALTH, agent.destination(), ExitCode.FAILED);
      }
    }
    List<Destination> logins =
        missing.stream()
            .filter(agent -> !agent.isAlive())
            .map(HostSurvey.Missing::destination)
            .toList();
    List<String> names =
        new AgentList(context.seed().folder())
            .all().entrySet().stream()
                .filter(agent -> logins.contains(agent.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    if (!names.isEmpty()) {
      context.view().say(advice(names));
    }
    notJoined(fleet).forEach(name -> context.view().say(UnfinishedCommand.giveUp(name)));
    return Changes.found(fleet);
  }

  /** Returns the listed agents that have failed, and have no node. */
  private List<String> notJoined(Fleet fleet) {
    HostSurvey agents = fleet.survey(HostRole.AGENT);
    List<Destination> failed = new ArrayList<>();
    agents.missing().forEach(agent -> failed.add(agent.destination()));
    agents.hosts().stream()
        .filter(fleet::hasK3sFailed)
        .forEach(host -> failed.add(host.destination()));
    if (failed.isEmpty() || fleet.nodes().all().isEmpty()) {
      return List.of();
    }
    return new AgentList(context.seed().folder())
        .all().entrySet().stream()
            .filter(
                agent -> failed.stream().anyMatch(to -> to.host().equals(agent.getValue().host())))
            .filter(
                agent ->
                    K3sNode.find(fleet.nodes().all(), agent.getKey(), agent.getValue().host())
                        .isEmpty())
            .map(Map.Entry::getKey)
            .toList();
  }

  /**
   * Says how to bring them back, also on a new card. `--spare` looks for spare cards of all agents,
   * however long they have been silent.
   */
  private Remedy advice(List<String> names) {

    CardAdvice cards = context.cardAdvice();
    Remedy onNewCards =
        cards.hasSpares(names) ? Remedies.UP.with("--spare " + names.get(0)) : Remedies.UP;
    return Remedy.of(
        "%s: a K3s agent that does not answer. K3s works without it.\n%s",
        String.join(", ", names), SilentMembers.remedies(names, Remedies.UP, onNewCards, cards));
  }
}
