package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.JoinTokens;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes a K3s agent: everything is removed from its host, K3s deletes its node, and `up` no
 * longer repairs it.
 *
 * @param name its host name
 * @param login its login in the list of agents, or as it was typed if it has no line
 * @param agent its host, if it was reached
 * @param members the members that were reached
 * @param yes remove it without a question
 */
record AgentRemoval(
    UpContext context,
    String name,
    Destination login,
    Optional<ReachedHost> agent,
    List<ReachedHost> members,
    boolean yes) {
  Changes changes() {
    HostCleanup cleanup = new HostCleanup(context.view());
    // A member is refused before the question is asked.
    agent.ifPresent(host -> MemberGate.toErase(host, members));
    List<String> words =
        new ArrayList<>(agent.map(this::description).orElse(Stream.of(notReached())).toList());
    words.add("The node of %s is deleted in K3s, and so is any token of its own.".formatted(name));
    return Changes.NONE
        .thenRun(() -> cleanup.confirm(words, yes || agent.isEmpty()))
        .thenRun(() -> remove(cleanup))
        .describedAs(words);
  }

  private Stream<String> description(ReachedHost host) {
    return Stream.concat(
        Stream.of("K3s and its data are deleted on the agent %s.".formatted(host.name())),
        new HostCleanup(context.view()).describeVolumesOfLeaving(host, context.seed().folder()));
  }

  private String notReached() {
    return ("Nothing is deleted on the card of %s, which cannot be reached as an agent. K3s there may join"
            + " again: erase the card, or run k3s-agent-uninstall.sh on it.")
        .formatted(login.label());
  }

  private void remove(HostCleanup cleanup) {
    agent.ifPresent(host -> cleanup.clean(MemberGate.toErase(host, members)));
    deleteToken();
    cleanup.deleteNode(name, login.host(), members);
    cleanup.deleteNotes(name, members);
    new AgentList(context.seed().folder()).remove(login);
    context.view().say(login.label() + " is no longer an agent");
  }

  /** Comes before the node is deleted, since the agent could join again with it. */
  private void deleteToken() {
    List<ReachedHost> servers =
        members.stream().filter(host -> host.report().k3s().isInstalled()).toList();
    if (servers.isEmpty()) {
      return;
    }
    try {
      new JoinTokens(servers).deleteThoseOf(name);
    } catch (HostFailure e) {
      context
          .view()
          .warning(
              Remedy.of(
                  "K3s may still accept the token of %s. Once a server works, run: %s",
                  name, Remedies.UP));
    }
  }
}
