package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A member that is healthy at another address than its line in cluster.yml says.
 *
 * @param running the member with the address that it has
 */
public record MisplacedMember(Member written, Member running, ReachedHost host) {
  /** Finds them. No host is asked unless a member is missing, and cluster.yml was changed. */
  public static List<MisplacedMember> find(UpContext context, List<ReachedHost> reached) {
    List<Member> unseen =
        context.members().stream()
            .filter(member -> reached.stream().noneMatch(host -> isExactly(host, member)))
            .toList();
    if (unseen.isEmpty()) {
      return List.of();
    }
    List<ReachedHost> witnesses =
        reached.stream()
            .filter(host -> host.report().isHealthy() && hasOtherInventory(host, context.seed()))
            .toList();
    List<MisplacedMember> found = new ArrayList<>();
    for (Member running : asTheyKnowThem(witnesses)) {
      for (Member written : unseen) {
        if (written.name().equals(running.name()) && !written.equals(running)) {
          hostAt(running, context, reached)
              .filter(host -> isStillThere(host, written, context.members()))
              .ifPresent(host -> found.add(new MisplacedMember(written, running, host)));
        }
      }
    }
    return found;
  }

  /** Returns the difference with its ways out; empty if there is none. */
  public static Optional<Refusal> difference(
      List<MisplacedMember> members, UpContext context, List<ReachedHost> reached) {
    if (members.isEmpty()) {
      return Optional.empty();
    }
    List<Member> running = members.stream().map(MisplacedMember::running).toList();
    List<Member> healthy =
        context.members().stream()
            .filter(
                member ->
                    reached.stream()
                        .anyMatch(host -> isExactly(host, member) && host.report().isHealthy()))
            .toList();
    return context.comparison().ofAddresses(running, () -> healthy);
  }

  private static boolean isExactly(ReachedHost host, Member member) {
    return member.name().matchesHostname(host.name())
        && host.report().addresses().contains(member.address());
  }

  private static boolean hasOtherInventory(ReachedHost host, UpSeed seed) {
    Sha256 here = seed.folder().read(ClusterSpec.FILE).orElseThrow().sum();
    return !here.equals(host.report().sums().get(Layout.PRIVATE_SEED.child(ClusterSpec.FILE)));
  }

  /**
   * With a `domain`, etcd may list only names. Then the copy of cluster.yml on a card has the
   * addresses.
   */
  private static List<Member> asTheyKnowThem(List<ReachedHost> witnesses) {
    List<ListedMember> listed = ListedMembers.of(witnesses).all();
    List<Member> members = listed.stream().flatMap(member -> member.asMember().stream()).toList();
    if (listed.isEmpty() || !members.isEmpty()) {
      return members;
    }
    Content copy = Content.of(witnesses.get(0).read(Layout.KEPT_SEED.child(ClusterSpec.FILE)));
    return Parse.unlessBad(() -> ClusterFile.read(ClusterSpec.FILE, copy).members())
        .orElse(List.of());
  }

  private static Optional<ReachedHost> hostAt(
      Member running, UpContext context, List<ReachedHost> reached) {
    for (ReachedHost host : reached) {
      if (host.report().addresses().contains(running.address())) {
        return Optional.of(host);
      }
    }
    return context.search().lookAt(running);
  }

  private static boolean isStillThere(ReachedHost host, Member written, List<Member> all) {
    boolean isAnother =
        all.stream()
            .anyMatch(other -> !other.equals(written) && other.name().matchesHostname(host.name()));
    return host.report().isHealthy()
        && !isAnother
        && !host.report().addresses().contains(written.address());
  }
}
