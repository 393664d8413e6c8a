package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.K3sReport;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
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
public record RemoveHost(UpContext context, Optional<Destination> given, boolean yes)
    implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    if (given.isEmpty()) {
      return Changes.NONE;
    }
    Destination typed = given.get();
    Fleet others = fleet.with(fleet.survey().only(to -> !to.equals(typed)));
    Optional<ReachedHost> host = host(typed, fleet);
    return member(typed, host, others.hosts())
        .map(
            self ->
                new MemberRemoval(
                        context,
                        self,
                        host.or(() -> unlistedHost(typed, self)),
                        others.hosts(),
                        yes)
                    .changes())
        .orElseGet(() -> agent(typed, host, others).changes())
        .then(now -> Changes.found(now.with(others.survey())))
        .finishing(Job.RemovalJob.class)
        .expecting(others)
        .leadingToMore();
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

  /** Returns the member that runs on this host, or should run there. */
  private Optional<Member> member(
      Destination typed, Optional<ReachedHost> host, List<ReachedHost> others) {
    ClusterSpec spec = context.seed().spec().orElseThrow();
    return host.flatMap(reached -> MemberIdentity.likeliest(spec, reached.identity()))
        .or(() -> spec.members().stream().filter(typed::leadsTo).findFirst())
        .or(() -> unlistedMember(typed, host, others));
  }

  /** Returns the member that etcd still has, although its line in cluster.yml is gone. */
  private static Optional<Member> unlistedMember(
      Destination typed, Optional<ReachedHost> host, List<ReachedHost> others) {
    ListedMembers listed = ListedMembers.of(others);
    Optional<Member> found = listed.find(typed, host);
    boolean hasOnlyNames =
        listed.all().stream().anyMatch(member -> member.published() && member.asMember().isEmpty());
    if (found.isPresent() || !hasOnlyNames && !listed.has(typed.host())) {
      return found;
    }
    // With a `domain`, etcd lists it by a name that only the Pis may be able to resolve.
    return others.stream()
        .flatMap(other -> other.program().ask("plan").unlisted().stream())
        .flatMap(
            member ->
                member.address().stream()
                    .flatMap(
                        address ->
                            Parse.of(
                                name -> new Member(new MemberName(name), address), member.name())
                                .stream()))
        .filter(
            member ->
                typed.leadsTo(member)
                    || host.filter(reached -> member.name().matchesHostname(reached.name()))
                        .isPresent())
        .findFirst();
  }

  /**
   * Connects to a member that was typed by a name for which cluster.yml has no address any more.
   */
  private Optional<ReachedHost> unlistedHost(Destination typed, Member member) {
    if (context.members().contains(member) || typed.host().equals(member.address().value())) {
      return Optional.empty();
    }
    Optional<ReachedHost> host =
        context
            .search()
            .lookAt(member)
            .filter(found -> member.name().matchesHostname(found.name()));
    BadInput.throwIfAny(PreflightResult.otherClusters(host.stream().toList(), context.seed()));
    return host;
  }

  /**
   * Returns the removal of the agent on this host, which has a line or a node.
   *
   * @throws BadInput if there is none
   */
  private AgentRemoval agent(Destination typed, Optional<ReachedHost> host, Fleet others) {
    Optional<Destination> login = agents().find(typed).or(() -> host.flatMap(agents()::find));
    if (login.isPresent()) {
      String name = host.map(ReachedHost::name).orElseGet(() -> agents().nameOf(login.get()));
      return new AgentRemoval(context, name, login.get(), host, others.hosts(), yes);
    }
    K3sNodes nodes = new K3sNodes(others.nodes().agents().toList());
    K3sNode node =
        host.flatMap(nodes::node)
            .or(() -> K3sNode.find(nodes.all(), typed.host(), typed.host()))
            .orElseThrow(() -> unknown(typed));
    Optional<ReachedHost> own =
        host.or(() -> lookAt(node, typed)).filter(found -> isUnlistedAgent(found, others));
    return new AgentRemoval(
        context, own.map(ReachedHost::name).orElse(node.name()), typed, own, others.hosts(), yes);
  }

  /** Connects to an agent that was typed by a name for which the seed has no login any more. */
  private Optional<ReachedHost> lookAt(K3sNode node, Destination typed) {
    Optional<MemberName> name = Parse.of(MemberName::new, node.name());
    Optional<IpAddress> address = IpAddress.read(node.address());
    if (name.isEmpty() || address.isEmpty() || typed.host().equals(node.address())) {
      return Optional.empty();
    }
    return context
        .search()
        .lookAt(new Member(name.get(), address.get()))
        .filter(found -> name.get().matchesHostname(found.name()));
  }

  /** A restore brings back the node of a Pi that may have other work by now. */
  private boolean isUnlistedAgent(ReachedHost host, Fleet others) {
    K3sReport k3s = host.report().k3s();
    boolean trustsOurServers =
        !k3s.authority().isEmpty()
            && others.hosts().stream()
                .anyMatch(server -> server.report().k3s().authority().equals(k3s.authority()));
    return k3s.isAgent() && trustsOurServers && agents().find(host).isEmpty();
  }

  private AgentList agents() {
    return new AgentList(context.seed().folder());
  }

  private BadInput unknown(Destination typed) {
    Stream<String> members = context.members().stream().map(member -> member.name().value());
    Stream<String> agents = agents().all().keySet().stream();
    return new BadInput(
        "%s is neither a member in %s nor an agent"
            .formatted(typed.login(), context.seed().inventoryFile()),
        "name one of these: "
            + Stream.concat(members, agents).distinct().collect(Collectors.joining(", ")));
  }
}
