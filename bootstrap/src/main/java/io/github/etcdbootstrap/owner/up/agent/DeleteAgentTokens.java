package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.k3s.JoinTokens;
import io.github.etcdbootstrap.owner.up.k3s.JoinTokens.Issued;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Deletes the tokens of agents that have neither a line nor a node. They never expire, and a
 * restore brings them back. An agent that has lost only its line keeps its token.
 */
public record DeleteAgentTokens(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    if (fleet.workingServers().isEmpty()) {
      return Changes.NONE;
    }
    JoinTokens tokens = new JoinTokens(fleet.workingServers());
    List<Issued> unused = new ArrayList<>();
    for (Issued token : withoutLine(tokens, fleet)) {
      nodeOf(token.agent(), fleet).ifPresentOrElse(this::adviseRemoval, () -> unused.add(token));
    }
    if (unused.isEmpty()) {
      return Changes.NONE;
    }
    String agents =
        Enumeration.and(
            unused.stream().map(token -> SafeText.text(token.agent())).distinct().toList());
    return Changes.NONE
        .thenRun(() -> tokens.delete(unused))
        .thenRun(() -> context.view().say("deleted K3s' token of the former agent " + agents))
        .describedAs(List.of("delete K3s' token of the former agent " + agents));
  }

  /** A quiet run does not ask K3s, since each token is on the card of an agent. */
  private List<Issued> withoutLine(JoinTokens tokens, Fleet fleet) {
    List<String> unclaimed = new AgentTokens(context, fleet).unclaimedIds();
    if (unclaimed.isEmpty()) {
      return List.of();
    }
    AgentList agents = new AgentList(context.seed().folder());
    return tokens.list().stream()
        .filter(token -> unclaimed.contains(token.id()) && !agents.has(token.agent()))
        .toList();
  }

  /** K3s' option `--with-node-id` adds eight digits to the host name. */
  private Optional<K3sNode> nodeOf(String agent, Fleet fleet) {
    if (context.members().stream().anyMatch(member -> member.name().matchesHostname(agent))) {
      return Optional.empty();
    }
    String names = "(?i)" + Pattern.quote(agent) + "(-[0-9a-f]{8})?";
    return fleet.nodes().agents().filter(node -> node.name().matches(names)).findFirst();
  }

  private void adviseRemoval(K3sNode node) {
    Remedy remedy =
        Remedy.of(
            "put its line back, or remove it: %s", new Job.RemovalJob(node.name()).asRemedy());
    context
        .view()
        .warning(
            "the agent %s has no line in %s, but K3s still has its node and its token"
                .formatted(node.name(), context.seed().folder().nameOf(AgentList.FILE)),
            remedy);
  }
}
