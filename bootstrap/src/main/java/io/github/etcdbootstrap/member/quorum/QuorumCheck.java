package io.github.etcdbootstrap.member.quorum;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether enough members are healthy to add, replace or remove one.
 *
 * @param statuses the statuses of the listed members; a member without one counts as down
 * @param self the ID of this host's member, listed or not
 */
public record QuorumCheck(
    Cluster.MemberList list, List<Cluster.MemberStatus> statuses, EtcdId self) {
  /** The change for which the other members must be healthy. */
  public enum Purpose {
    /** This member's ID is removed, and a new one added. */
    REPLACE("enough other members are healthy to replace this one"),
    /** A new ID is added. */
    JOIN("all other members are healthy, so that this one can be added"),
    /** This member's ID is removed for good. */
    LEAVE("all other members are healthy, so that this one can leave"),
    /** The ID of a member whose host is gone is removed. */
    REMOVE("all other members are healthy, so that this one can be removed");

    private final String condition;

    Purpose(String condition) {
      this.condition = condition;
    }

    public String condition() {
      return condition;
    }
  }

  /** Returns why the change is not safe now; empty if it is. */
  public Optional<Refusal> refusal(Purpose purpose) {
    return AlarmAdvice.refusal(statuses)
        .or(this::otherLearner)
        .or(() -> purpose == Purpose.JOIN ? unstarted() : Optional.empty())
        .or(() -> isSafe(purpose) ? Optional.empty() : Optional.of(tooFew(purpose)));
  }

  private boolean isSafe(Purpose purpose) {
    if (purpose != Purpose.REPLACE) {
      // While a voter is down etcd adds no member, and that voter would not learn of a removal.
      return dead().isEmpty() && (purpose == Purpose.JOIN || others().findAny().isPresent());
    }
    // A majority before the removal is one afterwards too.
    return list.quorum().isReachedBy(others().filter(this::isVoting).count());
  }

  /** Returns the other voters that do not answer or have no leader. */
  public List<ListedMember> dead() {
    return others().filter(m -> !isVoting(m)).toList();
  }

  /** etcd allows only one learner at a time. */
  private Optional<Refusal> otherLearner() {
    return list.members().stream()
        .filter(m -> m.learner() && !m.id().equals(self))
        .findFirst()
        .map(
            m ->
                Refusal.mayPass(
                    "%s (%s) is still catching up, and etcd adds only one member at a time"
                        .formatted(name(m), m.id()),
                    List.of(name(m) + " at " + String.join(", ", m.peerUrls())),
                    Remedy.of(
                        "run %s there until it has caught up, then here again", Remedy.PROGRAM),
                    ifGone(m)));
  }

  /** etcd adds a member only while all voters are connected, and this one never was. */
  private Optional<Refusal> unstarted() {
    return others()
        .filter(m -> !m.published())
        .findFirst()
        .map(
            m ->
                Refusal.mayPass(
                    "%s never started, and no member can be added until it has"
                        .formatted(describe(m)),
                    Remedy.of("run %s there first, then here again", Remedy.PROGRAM),
                    ifGone(m)));
  }

  /** Returns the command that removes a member whose host will never come back. */
  public static Remedy ifGone(ListedMember member) {
    return Remedy.when(
        "or, if %s is gone for good, ".formatted(name(member)),
        "type on a healthy member: etcdctl member remove %s",
        member.id());
  }

  private Refusal tooFew(Purpose purpose) {
    List<ListedMember> dead = dead();
    String names = String.join(", ", dead.stream().map(QuorumCheck::name).toList());
    if (dead.isEmpty()) {
      return Refusal.stands(
          "this is the only member, and without it there is no cluster",
          Remedy.here(
              "to give up the cluster: ", "rc-service etcd stop; rc-update del etcd default"),
          Remedy.when(
              "if the card was made with `bake`, ",
              Remedy.here("also: ", "rc-update del etcd-bootstrap default")));
    } else if (dead.stream().noneMatch(this::wasAsked)) {
      return notAsked(dead, names, purpose);
    } else if (purpose == Purpose.JOIN) {
      return Refusal.mayPass(
          "no member can be added while %s %s down: etcd requires that all voters are connected"
              .formatted(names, dead.size() == 1 ? "is" : "are"),
          describe(dead),
          remedies(Remedy.of("run %s on %s too, then here again", Remedy.PROGRAM, names)));
    }
    String reason =
        purpose != Purpose.REPLACE
            ? "and every member that stays must know of the removal"
            : "and if this one were removed too, the cluster would lose its quorum";
    return Refusal.mayPass(
        "%s %s not healthy, %s".formatted(names, dead.size() == 1 ? "is" : "are", reason),
        describe(dead),
        remedies(Remedy.of("fix %s first: run %s there, then here again", names, Remedy.PROGRAM)));
  }

  private boolean wasAsked(ListedMember member) {
    return statuses.stream().noneMatch(s -> s.member().id().equals(member.id()) && !s.wasAsked());
  }

  /** Members that cluster.yml lacks may well be healthy, and no run on their Pis would help. */
  private Refusal notAsked(List<ListedMember> members, String names, Purpose purpose) {
    return Refusal.mayPass(
        "it is unknown whether %s: cluster.yml lacks %s".formatted(purpose.condition(), names),
        describe(members),
        remedies(Remedy.of("put %s back into cluster.yml, then run again", names)));
  }

  /** The warning about a member that cluster.yml lacks has the command that removes it. */
  private List<Remedy> remedies(Remedy first) {
    return Stream.of(
            Stream.of(first),
            dead().stream().filter(this::wasAsked).map(QuorumCheck::ifGone),
            Stream.of(Refusal.SEE_STATUS))
        .flatMap(lines -> lines)
        .toList();
  }

  /** Describes each member with the errors in its status. */
  private List<String> describe(List<ListedMember> members) {
    return members.stream().map(this::describe).toList();
  }

  private String describe(ListedMember member) {
    String name = name(member);
    return statuses.stream()
        .filter(s -> s.member().id().equals(member.id()) && !s.errors().isEmpty())
        .map(s -> name + ": " + String.join(", ", s.errors()))
        .findFirst()
        .orElse(
            member.name().isEmpty() ? name : name + " at " + String.join(", ", member.peerUrls()));
  }

  /** Returns the member's name, or its address if it has none yet, before its first start. */
  public static String name(ListedMember member) {
    return member.name().isEmpty()
        ? "the member at " + String.join(", ", member.peerUrls())
        : member.name();
  }

  private Stream<ListedMember> others() {
    return list.voters().stream().filter(m -> !m.id().equals(self));
  }

  /** A member that has not published itself has not started completely, and does not vote. */
  private boolean isVoting(ListedMember member) {
    return member.published()
        && statuses.stream().anyMatch(s -> s.member().id().equals(member.id()) && s.hasLeader());
  }
}
