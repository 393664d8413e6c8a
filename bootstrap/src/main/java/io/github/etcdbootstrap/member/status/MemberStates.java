package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.TlsFault;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.plan.Session;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The status that each member reports.
 *
 * @param forbidden why etcd refuses its clients, if it does
 * @param conflict what to do about two clusters, if there are two
 * @param unresolved only looked up if a member has no leader
 * @param withoutTls the silent members whose peer ports answer without TLS
 */
public record MemberStates(
    List<MemberStatus> all,
    Optional<Problem> forbidden,
    Optional<Refusal> conflict,
    UnresolvedNames unresolved,
    List<Member> withoutTls) {
  public static MemberStates read(Session session) {
    MemberStates answers =
        of(session.statuses(session.world().display()::statuses)).withPeerPorts(session);
    // A member does not report this problem itself, although no client can use it.
    Optional<Problem> forbidden =
        answers.hasMajority() ? session.accessProblem() : Optional.empty();
    List<MemberStatus> all =
        forbidden.isEmpty()
            ? answers.all
            : answers.all.stream().map(status -> status.withError("refuses client.pem")).toList();
    return new MemberStates(
        all, forbidden, session.twoClusters(all), answers.lookUpNames(session), answers.withoutTls);
  }

  UnresolvedNames lookUpNames(Session session) {
    if (hasMajority() && !isAnyWithoutLeader()) {
      return UnresolvedNames.NONE;
    }
    return UnresolvedNames.look(session.world().host(), session.config());
  }

  boolean isAnyWithoutLeader() {
    return all.stream().anyMatch(status -> status.contact() == Contact.NO_LEADER);
  }

  /** Returns the members' answers without further checks, which take seconds if one is silent. */
  static MemberStates of(List<MemberStatus> all) {
    return new MemberStates(
        all, Optional.empty(), Optional.empty(), UnresolvedNames.NONE, List.of());
  }

  /**
   * Asks the peer ports of the silent members. After a start, etcd serves no client until it has
   * had a leader. Only a member's host can read their pages; others just see who accepts a
   * connection.
   */
  private MemberStates withPeerPorts(Session session) {
    Host host = session.world().host();
    Member self = session.config().self();
    List<Member> silent =
        session.config().members().stream()
            .filter(
                member ->
                    all.stream()
                        .anyMatch(status -> isSilent(status) && status.isAt(member.address())))
            .toList();
    if (silent.isEmpty()) {
      return this;
    }
    // A Pi that is off would cost a second timeout.
    Cluster cluster = session.world().cluster();
    List<Member> listening = cluster.listening(silent);
    boolean isOnMember = host.identity().interfaceOf(self.address()).isPresent();
    if (!isOnMember) {
      return with(
          status -> listening.stream().map(Member::address).anyMatch(status::isAt),
          Contact.HOST_ONLY);
    }
    List<Member> switchedOn =
        silent.stream()
            .filter(member -> listening.contains(member) || PeerFault.isOn(member, host, self))
            .toList();
    boolean isLeaderKnown = all.stream().anyMatch(MemberStatus::hasLeader);
    MemberStates states = this;
    List<PeerPage> pages = cluster.pages(switchedOn);
    for (PeerPage page : pages) {
      if (!PeerFault.isRefusal(page.reason())) {
        Contact found = page.readable() && !isLeaderKnown ? Contact.NO_LEADER : Contact.HOST_ONLY;
        states = states.with(status -> status.isAt(page.peer().address()), found);
      }
    }
    List<Member> plain =
        pages.stream().filter(page -> page.has(TlsFault.NO_TLS)).map(PeerPage::peer).toList();
    return new MemberStates(states.all, forbidden, conflict, unresolved, plain);
  }

  /** Takes a Pi's word for it that its silent etcd runs, and only lacks a leader. */
  MemberStates with(Map<String, PiReading> readings) {
    return with(
        status ->
            readings
                .getOrDefault(status.member().name(), PiReading.NOT_ASKED)
                .vitals()
                .filter(
                    vitals ->
                        vitals.etcd().answers()
                            && !vitals.hasEtcdLeader()
                            && !vitals.keepsExiting(Layout.SERVICE))
                .isPresent(),
        Contact.NO_LEADER);
  }

  private MemberStates with(Predicate<MemberStatus> which, Contact found) {
    List<MemberStatus> corrected = new ArrayList<>(all);
    corrected.replaceAll(
        status ->
            isSilent(status) && which.test(status)
                ? status.with(
                    found, found == Contact.NO_LEADER ? List.of("has no leader") : status.errors())
                : status);
    return new MemberStates(corrected, forbidden, conflict, unresolved, withoutTls);
  }

  List<MemberStatus> voters() {
    return all.stream().filter(status -> !status.member().learner()).toList();
  }

  Quorum quorum() {
    return Quorum.ofList(voters().stream().map(status -> status.member().label()).toList());
  }

  /** A member has a leader only in a majority, which may include those that were not asked. */
  public boolean hasMajority() {
    long withLeader = voters().stream().filter(MemberStatus::hasLeader).count();
    long notAsked = voters().stream().filter(status -> !status.wasAsked()).count();
    return withLeader > 0 && quorum().isReachedBy(withLeader + notAsked);
  }

  /** Returns true if a member was asked, but does not answer. */
  static boolean isSilent(MemberStatus status) {
    return status.wasAsked() && status.version().isEmpty() && status.contact() != Contact.NO_LEADER;
  }

  public boolean isAnyAnswering() {
    return all.stream().anyMatch(status -> !status.version().isEmpty());
  }

  /**
   * Returns true if no member answers, and some show a certificate of another CA than the seed's.
   */
  public boolean haveOtherCa() {
    return !isAnyAnswering() && all.stream().anyMatch(MemberStates::hasOtherCa);
  }

  static boolean hasOtherCa(MemberStatus status) {
    return status.errors().stream().anyMatch(NetworkErrors::isOtherCa);
  }

  /** Returns whether a member does not answer, or is cut off from the others. */
  public boolean isDown(Member member) {
    return all.stream()
        .filter(status -> status.member().name().equals(member.name().value()))
        .anyMatch(status -> status.wasAsked() && !status.hasLeader());
  }

  /** Returns the URL of a member that belongs to a majority. */
  Optional<URI> endpoint() {
    return all.stream()
        .filter(status -> hasMajority() && status.hasLeader())
        .sorted(Comparator.comparing(status -> !status.isLeader()))
        .map(status -> URI.create(status.endpoint()))
        .findFirst();
  }
}
