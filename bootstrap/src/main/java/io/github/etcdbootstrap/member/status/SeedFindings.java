package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedComparison;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives {@link SeedComparison} the answers of `status`, and hides what only follows from a wrong
 * seed.
 */
record SeedFindings(Session session, MemberStates members, List<KnownPi> pis) {
  /** A Pi is asked at the address in the seed, and its files are compared with the seed. */
  private static final Set<FindingKind> EFFECTS =
      Set.of(
          FindingKind.FROM_OUTSIDE,
          FindingKind.FILES,
          FindingKind.K3S_SETTINGS,
          FindingKind.LINK,
          FindingKind.UNREAD,
          FindingKind.ADDRESS);

  private SeedComparison comparison() {
    return new SeedComparison(session.config().spec(), session.world().seed().place());
  }

  /** Returns the only finding if no member accepts this seed, since they have another CA. */
  Optional<Finding> otherAuthority() {
    List<Member> foreign =
        pis.stream()
            .filter(pi -> pi.status().filter(MemberStates::hasOtherCa).isPresent())
            .flatMap(pi -> pi.member().stream())
            .toList();
    if (foreign.isEmpty() || !members.haveOtherCa()) {
      return Optional.empty();
    }
    Refusal difference = comparison().ofAuthority(foreign);
    Remedy ways = Remedy.join("\n", difference.remedies());
    boolean mayBeOutdated = session.world().seed().read(Seed.REVISION).isPresent();
    if (mayBeOutdated) {
      ways =
          Remedy.when(
              "if the CA was rotated since this seed was last used: ",
              "%s\notherwise %s",
              Remedies.NEEDS_UP,
              ways);
    }
    return Optional.of(
        new Finding(FindingKind.UNREAD, Severity.UNKNOWN, difference.reason(), ways));
  }

  /** Returns the only finding if no member answers, since their etcd does not use TLS. */
  Optional<Finding> withoutTls() {
    if (members.withoutTls().isEmpty() || members.isAnyAnswering()) {
      return Optional.empty();
    }
    List<String> names =
        members.withoutTls().stream().map(member -> member.name().value()).toList();
    return Optional.of(
        new Finding(
            FindingKind.UNREAD,
            Severity.UNKNOWN,
            "etcd on %s does not use TLS, so it cannot be asked".formatted(Enumeration.and(names)),
            "see \"A cluster without TLS\" in docs/each-pi.md"));
  }

  /** Puts a wrong address in the place of its effects. */
  List<Finding> withWrongAddress(List<Finding> findings) {
    List<Member> healthy = SeedComparison.healthyAmong(members.all());
    Optional<Refusal> difference = comparison().ofAddresses(healthy, () -> healthy);
    if (difference.isEmpty()) {
      return findings;
    }
    Remedy ways = Remedy.join("\n", difference.get().remedies());
    if (session.world().seed().isOnCard()) {
      ways =
          Remedy.of(
              "check that line in your own cluster.yml, of which this Pi has only a copy; then: %s",
              Remedies.ROLL_OUT);
    }
    Finding cause =
        new Finding(FindingKind.MEMBER, Severity.WARNING, difference.get().reason(), ways);
    return Stream.concat(
            Stream.of(cause), findings.stream().filter(other -> !EFFECTS.contains(other.kind())))
        .toList();
  }
}
