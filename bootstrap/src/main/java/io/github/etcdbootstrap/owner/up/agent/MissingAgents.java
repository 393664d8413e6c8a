package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;

/**
 * The K3s agents that do not answer.
 *
 * @param named the agents that the owner has named; if there are any, the others are not needed
 */
record MissingAgents(UpContext context, List<HostSurvey.Missing> all, List<Destination> named) {
  /** Returns those that this command is about. */
  List<HostSurvey.Missing> wanted() {
    return all.stream()
        .filter(agent -> named.isEmpty() || named.contains(agent.destination()))
        .toList();
  }

  /**
   * Says how to bring them back, also on a new card. `--spare` looks for spare cards of all agents,
   * however long they have been silent.
   */
  void showAdvice() {
    List<String> names =
        new AgentList(context.seed().folder())
            .all().entrySet().stream()
                .filter(agent -> isMissing(agent.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    if (!names.isEmpty()) {
      SuggestedCommand up = context.line().next();
      CardAdvice cards = context.cardAdvice();
      String onNewCards =
          cards.hasSpares(names) ? up.with("--spare " + names.get(0)) : up.toString();
      context
          .view()
          .say(
              "%s: a K3s agent that does not answer. K3s works without it.\n%s"
                  .formatted(
                      String.join(", ", names),
                      SilentMembers.remedies(names, up.toString(), onNewCards, cards)));
    }
  }

  private boolean isMissing(Destination login) {
    return all.stream().anyMatch(agent -> agent.destination().equals(login));
  }
}
