package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.Voters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster that should work, but has no majority. A new cluster that still waits for a member to
 * be set up is not an outage.
 *
 * @param faults the members that are silent on their peer port, or do not share a valid certificate
 *     with this host
 * @param neverStarted members that were added but never started. They count for the majority,
 *     though cluster.yml does not name them
 * @param mayBeLost whether a cluster has formed, and too few of its Pis are known to be on
 */
public record Outage(
    int members,
    List<PeerFault> faults,
    List<ListedMember> neverStarted,
    Optional<Renumbering> renumbering,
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
    int members = config.members().size();
    boolean shouldWork =
        !formed.isEmpty()
            || pages.stream().anyMatch(PeerPage::readable)
                && faults.stream().map(PeerFault::peer).allMatch(started::contains);
    Optional<Renumbering> moved = Renumbering.of(config, world.host().identity(), pages);
    if (moved.isEmpty() && (!shouldWork || members - faults.size() >= voters.majority())) {
      return Optional.empty();
    }
    long absent = faults.stream().filter(fault -> fault.kind() == PeerFault.Kind.ABSENT).count();
    boolean mayBeLost =
        moved.isEmpty() && !formed.isEmpty() && members - absent < voters.majority();
    return Optional.of(new Outage(members, faults, voters.neverStarted(), moved, mayBeLost));
  }

  /** Returns whether the log of this member may tell more than the connections do. */
  public boolean isExplainedByLogOf(Member self) {
    return renumbering.isEmpty()
        && faults.stream()
            .anyMatch(
                fault -> fault.peer().equals(self) || fault.kind() == PeerFault.Kind.UNTRUSTED);
  }

  public String words() {
    return "the cluster cannot be written to: "
        + (renumbering.isPresent() ? Renumbering.CAUSE : count());
  }

  private String count() {
    return "%d of %d members up, silent: %s"
        .formatted(
            members - faults.size(),
            members + neverStarted.size(),
            Stream.concat(
                    faults.stream()
                        .map(PeerFault::peer)
                        .map(m -> m.name() + " (" + m.address() + ")"),
                    neverStarted.stream().map(m -> m.label() + " (added, and never started)"))
                .collect(Collectors.joining(", ")));
  }
}
