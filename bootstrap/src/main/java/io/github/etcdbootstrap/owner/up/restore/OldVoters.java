package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The voters of the cluster that a restore replaces. They are read before anything is stopped or
 * copied: from the survivors' lists, or else from cluster.yml and the Pis' copies of it.
 *
 * <p>Nothing tells which of several sources is right, so each is counted by itself. Their union
 * would hide a majority of the old members behind the lines of new ones.
 */
final class OldVoters {
  private final ClusterSpec spec;
  private final List<Quorum> sources = new ArrayList<>();
  private final Map<String, Voter> unlisted = new TreeMap<>();
  private final Set<Voter> running = new LinkedHashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final List<Voter> former;

  /** Asks the hosts that have been members. */
  OldVoters(ClusterSpec spec, List<ReachedHost> hosts, MembershipHistory history) {
    this.spec = spec;
    List<ReachedHost> survivors = hosts.stream().filter(RestoreChoice::hasData).toList();
    Optional<Birth> birth = history.restoredBirth(hosts).or(history::birth);
    List<SurvivorsList> lists =
        HostTasks.map(survivors, SurvivorsList::of).stream()
            .flatMap(Optional::stream)
            .filter(
                found ->
                    birth.isEmpty() || birth.get().clusterId().equals(found.list().clusterId()))
            .toList();
    lists.forEach(this::addList);
    if (lists.isEmpty()) {
      addInventory(spec.members());
      HostTasks.map(hosts, OldVoters::copiesOn)
          .forEach(copies -> copies.forEach(this::addInventory));
    }
    former = Voter.onlyInRecords(birth, Mark.all(HostFiles.marks(history.seed())), all());
    if (lists.isEmpty()) {
      former.forEach(voter -> notes.add(voter.formerMemberNote()));
    }
  }

  private void addList(SurvivorsList found) {
    List<String> names = new ArrayList<>();
    for (ListedMember listed : found.list().voters()) {
      Voter voter = new Voter(listed.label(), listed.asMember().map(Member::address));
      Optional<Member> line = lineOf(listed.name(), member -> listed.is(member, spec));
      names.add(line.map(Voter::of).orElse(voter).name());
      if (line.isEmpty() && !listed.published()) {
        notes.add(voter.name() + " was added but never started, so it has no data.");
      } else if (line.isEmpty()) {
        unlisted.put(voter.name(), voter);
        if (found.running().contains(listed)) {
          running.add(voter);
        }
      }
    }
    sources.add(Quorum.ofList(names));
  }

  private void addInventory(List<Member> lines) {
    List<Member> members = new ArrayList<>();
    for (Member member : lines) {
      Optional<Member> line = lineOf(member.name().value(), member::clashesWith);
      members.add(line.orElse(member));
      if (line.isEmpty()) {
        unlisted.put(member.name().value(), Voter.of(member));
      }
    }
    sources.add(Quorum.ofInventory(members));
  }

  /** Finds a voter in cluster.yml. Its name comes first, since addresses may have been swapped. */
  private Optional<Member> lineOf(String name, Predicate<Member> matches) {
    return spec.members().stream()
        .filter(matches)
        .max(Comparator.comparing(member -> member.name().value().equals(name)));
  }

  private static List<List<Member>> copiesOn(ReachedHost host) {
    return Stream.of(Layout.PRIVATE_SEED, Layout.KEPT_SEED)
        .map(seed -> Content.of(host.read(seed.child(ClusterSpec.FILE))))
        .map(ClusterFile::membersIfReadable)
        .filter(members -> !members.isEmpty())
        .toList();
  }

  /** Returns the members of cluster.yml, and the voters that it lacks. */
  List<Voter> all() {
    return Stream.concat(spec.members().stream().map(Voter::of), unlisted().stream()).toList();
  }

  List<Voter> unlisted() {
    return List.copyOf(unlisted.values());
  }

  /** Returns the voters without a line whose etcd answers. */
  List<Voter> runningWithoutLine() {
    return List.copyOf(running);
  }

  /** Returns the members that only the marks and the birth know. */
  List<Voter> former() {
    return former;
  }

  /** Names the members that need not be given up, but that the owner should know of. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /** cluster.yml always counts here, since the only list may be from a card that is outdated. */
  boolean mayBeMajority(List<String> names) {
    return Quorum.ofInventory(spec.members()).isReachedBy(names)
        || sources.stream().anyMatch(quorum -> quorum.isReachedBy(names));
  }

  boolean areSurelyMajority(List<String> names) {
    return sources.stream().allMatch(quorum -> quorum.isReachedBy(names));
  }
}
