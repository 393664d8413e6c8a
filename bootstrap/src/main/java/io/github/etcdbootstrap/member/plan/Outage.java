package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.facts.Voters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster that should work, but has no majority. A new cluster that still waits for a member to
 * be set up is not an outage.
 *
 * @param members the number of members in cluster.yml, and of the voters that have run without a
 *     line there
 * @param faults the members that are silent on their peer port, or do not share a valid certificate
 *     with this host
 * @param unlisted the voters that cluster.yml lacks, and that are missing for the majority
 * @param neverStarted members that were added but never started. They count for the majority,
 *     though cluster.yml does not name them
 * @param mayBeLost whether a cluster has formed, and too few of its Pis are known to be on
 */
public record Outage(
    int members,
    List<PeerFault> faults,
    List<UnlistedMember> unlisted,
    List<ListedMember> neverStarted,
    Optional<Renumbering> renumbering,
    UnresolvedNames unresolved,
    boolean mayBeLost) {

  /**
   * Returns the outage; empty if a majority can reach each other, or no member runs.
   *
   * @param started the members whose first start the seed records
   */
  public static Optional<Outage> look(World world, NodeConfig config, List<Member> started) {
    List<PeerPage> pages = world.cluster().pages(config.members());
    List<PeerPage> formed =
        pages.stream().filter(page -> page.answer() == PeerPage.Answer.FORMED).toList();
    List<PeerFault> faults =
        PeerFault.among(pages, world.host(), config.self()).stream()
            .filter(fault -> fault.kind() != PeerFault.Kind.BUSY)
            .toList();
    PeerPage own = pages.get(config.members().indexOf(config.self()));
    Voters voters = Voters.of(config, formed.contains(own) ? Stream.of(own) : formed.stream());
    List<UnlistedMember> unlisted = unlistedVoters(world, voters);
    List<UnlistedMember> missing =
        unlisted.stream().filter(member -> isMissing(member, world, config)).toList();
    int members = config.members().size() + unlisted.size();
    int possiblyUp = members - missing.size();
    boolean shouldWork =
        !formed.isEmpty()
            || pages.stream().anyMatch(PeerPage::readable)
                && faults.stream().map(PeerFault::peer).allMatch(started::contains);
    Optional<Renumbering> moved = Renumbering.of(config, world.host().identity(), pages);
    UnresolvedNames unresolved = shouldWork ? unresolvedNames(world, config) : UnresolvedNames.NONE;
    boolean areTooFew = shouldWork && !voters.quorum().isReachedBy(possiblyUp - faults.size());
    if (moved.isEmpty() && !areTooFew && !unresolved.areAny()) {
      return Optional.empty();
    }
    long absent = faults.stream().filter(fault -> fault.kind() == PeerFault.Kind.ABSENT).count();
    boolean mayBeLost =
        moved.isEmpty() && !formed.isEmpty() && !voters.quorum().isReachedBy(possiblyUp - absent);
    return Optional.of(
        new Outage(members, faults, missing, voters.neverStarted(), moved, unresolved, mayBeLost));
  }

  /** The names only explain an etcd that runs, and finds no leader. */
  private static UnresolvedNames unresolvedNames(World world, NodeConfig config) {
    if (!config.spec().needsNameServer()) {
      return UnresolvedNames.NONE;
    }
    Cluster.OwnHealth own = world.cluster().ownHealth(config.endpoints().metrics());
    boolean lacksLeader = own.answers() && !own.healthy() && !own.alarm();
    return lacksLeader ? UnresolvedNames.look(world.host(), config) : UnresolvedNames.NONE;
  }

  /** One that could not be asked is only missed if this host's member has no quorum. */
  private static boolean isMissing(UnlistedMember member, World world, NodeConfig config) {
    if (member.state() == UnlistedMember.State.NOT_ASKED) {
      return !world.cluster().ownHealth(config.endpoints().metrics()).healthy();
    }
    return member.isDown();
  }

  private static List<UnlistedMember> unlistedVoters(World world, Voters voters) {
    if (voters.notInInventory().isEmpty()) {
      return List.of();
    }
    return UnlistedMember.among(world.cluster().statusesOfAll(), voters.config().spec()).stream()
        .filter(member -> member.votes() && member.hasRun())
        .toList();
  }

  /** Returns whether the log of this member may tell more than the connections do. */
  public boolean isExplainedByLogOf(Member self) {
    return renumbering.isEmpty()
        && faults.stream()
            .anyMatch(
                fault -> fault.peer().equals(self) || fault.kind() == PeerFault.Kind.UNTRUSTED);
  }

  public String words() {
    if (renumbering.isEmpty() && unresolved.areAny()) {
      return "the cluster accepts no writes: " + unresolved.cause();
    }
    return "the cluster accepts no writes: "
        + (renumbering.isPresent() ? Renumbering.CAUSE : count());
  }

  private String count() {
    List<String> silent = new ArrayList<>();
    faults.forEach(fault -> silent.add(fault.peer().name() + " (" + fault.peer().address() + ")"));
    unlisted.forEach(member -> silent.add(member.name() + " (not in cluster.yml)"));
    neverStarted.forEach(member -> silent.add(member.label() + " (added, and never started)"));
    return "%d of %d members up; no answer from %s"
        .formatted(
            members - faults.size() - unlisted.size(),
            members + neverStarted.size(),
            String.join(", ", silent));
  }
}
