package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.card.ListedHost;
import io.github.etcdbootstrap.owner.card.TypedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hosts that a seed knows: the members of the cluster, its K3s agents, and hosts with an
 * earlier card.
 *
 * @param listed members and agents, as far as their addresses are known
 * @param agents the names of all agents
 * @param prepared the hosts of earlier cards
 */
record SeedHosts(
    String place, List<ListedHost> listed, List<String> agents, List<Member> prepared) {
  static SeedHosts of(
      OwnersFolder seed, Optional<ClusterSpec> spec, List<CardSettings.Card> cards) {
    List<Member> prepared = cards.stream().map(CardSettings.Card::host).toList();
    AgentList agents = new AgentList(seed);
    Stream<ListedHost> members =
        spec.stream()
            .flatMap(cluster -> cluster.members().stream())
            .map(member -> new ListedHost(member, seed.nameOf(ClusterSpec.FILE)));
    Stream<ListedHost> others =
        agents.hosts().stream().map(agent -> new ListedHost(agent, seed.nameOf(AgentList.FILE)));
    return new SeedHosts(
        seed.place(),
        Stream.concat(members, others).toList(),
        List.copyOf(agents.all().keySet()),
        prepared);
  }

  /**
   * Returns the host that was typed, with the address that the seed knows if none was typed.
   *
   * @throws BadInput if no address is known, or if the seed contradicts what was typed
   */
  Member find(TypedHost typed) {
    Stream<ListedHost> earlier = prepared.stream().map(host -> new ListedHost(host, place));
    return typed.in(
        place,
        typed.address().isPresent() ? listed : Stream.concat(listed.stream(), earlier).toList());
  }

  /** Returns true for a member and an agent, which plain `up` repairs. */
  boolean isRepairedByUp(Member host) {
    return listed.stream().anyMatch(known -> known.host().equals(host))
        || agents.stream().anyMatch(host.name()::matchesHostname);
  }
}
