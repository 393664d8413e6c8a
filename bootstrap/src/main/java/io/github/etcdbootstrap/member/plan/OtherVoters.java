package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.Voters;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The other members that a restore on this host leaves behind: those in cluster.yml, and the voters
 * that it lacks. The members' pages name those. Without a page, the copies of cluster.yml on this
 * card do.
 */
public final class OtherVoters {
  private final Session session;
  private final NodeConfig config;
  private final LostMembers lost;
  private final List<Member> inCopies;

  /** The voters without a line, by name. They are remembered, since the restore stops etcd. */
  private final Map<String, Optional<Member>> unlisted = new TreeMap<>();

  private boolean hasSeenList;

  OtherVoters(Session session, LostMembers lost, List<Member> inCopies) {
    this.session = session;
    this.config = session.config();
    this.lost = lost;
    this.inCopies = inCopies;
  }

  /** Takes the voters from the facts that were observed last. */
  void update() {
    Voters voters = evidence().voters();
    if (voters.areListed()) {
      hasSeenList = true;
      unlisted.clear();
      for (ListedMember member : voters.notInInventory()) {
        unlisted.put(SafeText.text(member.name()), session.world().cluster().locate(member));
      }
    } else if (!hasSeenList && !lost.isFromUp()) {
      onlyInCopies().forEach(member -> unlisted.put(member.name().value(), Optional.of(member)));
    }
  }

  private Evidence evidence() {
    return Evidence.of(session.facts(), config);
  }

  private List<Member> onlyInCopies() {
    return inCopies.stream()
        .filter(member -> config.members().stream().noneMatch(member::clashesWith))
        .toList();
  }

  /** Returns these members of cluster.yml, and all voters that it lacks. */
  private List<Voter> withUnlisted(List<Member> lines) {
    List<Voter> voters = new ArrayList<>(lines.stream().map(Voter::of).toList());
    unlisted.forEach((name, found) -> voters.add(new Voter(name, found.map(Member::address))));
    return voters;
  }

  /** Returns the members that do not answer, given that there is no {@link #refusal}. */
  public List<Voter> silent() {
    return withUnlisted(evidence().unreachable());
  }

  /** Returns the former members of which no list has shown whether they were removed. */
  public List<Voter> uncertain() {
    return hasSeenList ? List.of() : onlyInRecords();
  }

  private List<Voter> onlyInRecords() {
    return Voter.onlyInRecords(
        evidence().birth(), evidence().marks().toList(), withUnlisted(config.members()));
  }

  /** Returns the members that `--lost` may name. */
  List<Voter> all() {
    return Stream.concat(withUnlisted(config.others()).stream(), onlyInRecords().stream()).toList();
  }

  /**
   * Refuses while a voter without a line runs, or a silent one is not given up.
   *
   * @param file the snapshot that was named, for the command that is printed
   */
  Optional<Refusal> refusal(Optional<HostPath> file) {
    List<Voter> running = runningWithoutLine();
    if (!running.isEmpty()) {
      return Optional.of(Voter.runningWithoutLine(running));
    }
    if (silent().stream().allMatch(lost::includes)) {
      return Optional.empty();
    }
    List<String> names = Voter.names(silent());
    List<String> seen = new ArrayList<>(evidence().describePeers());
    unlisted
        .keySet()
        .forEach(
            name ->
                seen.add(name + " is not in cluster.yml, but deleting a line removes no member"));
    String reason =
        "%s cannot be reached, but may still run the cluster".formatted(String.join(", ", names));
    List<Member> slow =
        evidence().slowOrStarting().stream().filter(one -> !lost.includes(Voter.of(one))).toList();
    if (!slow.isEmpty()) {
      return Optional.of(
          Refusal.stands(
              reason,
              seen,
              DisasterRecovery.waitFor(slow),
              "if that lasts, type there: rc-service etcd stop; then run again"));
    }
    String argument = file.map(path -> " " + Shell.quote(path.value())).orElse("");
    Remedy restore = DisasterRecovery.restore(argument, names);
    if (areOnlyStopped()) {
      return Optional.of(
          Refusal.stands(
              "etcd seems to be stopped on %s, whose data may be newer"
                  .formatted(String.join(", ", names)),
              seen,
              Remedy.when(
                  "if you have stopped it for this restore, or the cards are new: ", restore),
              Remedy.of("otherwise check their firewalls, and run %s on each", Remedy.PROGRAM)));
    }
    return Optional.of(
        Refusal.stands(
            reason,
            seen,
            Remedy.of(
                "check their power, cables, firewalls and cards, and run %s on each",
                Remedy.PROGRAM),
            Remedy.when("only if they are gone for good: ", restore)));
  }

  /** A Pi that refuses the connection is on. It runs no etcd, unless its firewall has refused. */
  private boolean areOnlyStopped() {
    return unlisted.isEmpty()
        && evidence()
            .otherPages()
            .filter(page -> !page.readable())
            .allMatch(page -> PeerFault.isRefusal(page.reason()));
  }

  private List<Voter> runningWithoutLine() {
    List<Member> located = unlisted.values().stream().flatMap(Optional::stream).toList();
    if (located.isEmpty()) {
      return List.of();
    }
    return session.world().cluster().pages(located).stream()
        .filter(evidence()::isRunning)
        .map(page -> Voter.of(page.peer()))
        .toList();
  }
}
