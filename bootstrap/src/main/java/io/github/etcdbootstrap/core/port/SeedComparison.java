package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compares the owner's seed with the running cluster, for a run on a Pi, `up` and `status`. Where a
 * healthy cluster disagrees with the seed, the seed is the likely fault, and no Pi is to blame. The
 * ways out are in their order of harm.
 *
 * @param place the seed's folder
 */
public record SeedComparison(ClusterSpec spec, String place) {
  /**
   * Returns the members that etcd shows healthy, each with the address at which it has answered.
   */
  public static List<Member> healthyAmong(List<MemberStatus> statuses) {
    List<Member> healthy = new ArrayList<>();
    for (MemberStatus status : statuses) {
      Optional<IpAddress> address = ListedMember.addressIn(status.endpoint());
      if (status.hasLeader() && address.isPresent()) {
        status.member().at(address.get()).ifPresent(healthy::add);
      }
    }
    return healthy;
  }

  /** Returns a member's line in cluster.yml if that has another address. */
  private Optional<Member> otherLineOf(Member running) {
    return spec.members().stream()
        .filter(line -> line.name().equals(running.name()) && !line.equals(running))
        .findFirst();
  }

  /**
   * Names the members that are healthy at another address than cluster.yml says. That is a typo, or
   * the first step of a move.
   *
   * @param suspects the healthy members whose lines are compared
   * @param healthy returns all members that are known to be healthy, with the addresses that they
   *     have
   */
  public Optional<Refusal> ofAddresses(List<Member> suspects, Supplier<List<Member>> healthy) {
    List<Member> misplaced =
        suspects.stream().filter(member -> otherLineOf(member).isPresent()).toList();
    if (misplaced.isEmpty()) {
      return Optional.empty();
    }
    List<String> differences = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (Member running : misplaced) {
      differences.add(
          "cluster.yml says %s, but %s is healthy at %s"
              .formatted(
                  otherLineOf(running).orElseThrow().address(), running.name(), running.address()));
      lines.add("%s: %s".formatted(running.name(), running.address()));
    }
    String correct =
        "if that is a typo, correct it in %s/%s: %s"
            .formatted(place, ClusterSpec.FILE, String.join(", ", lines));
    return Optional.of(
        Refusal.stands(
            String.join("; ", differences),
            Remedy.of(correct),
            move(misplaced.get(0), healthy.get())));
  }

  /** A member is down while it moves, so all others have to be healthy where cluster.yml says. */
  private Remedy move(Member running, List<Member> healthy) {
    Member written = otherLineOf(running).orElseThrow();
    boolean areOthersInPlace =
        spec.members().stream().allMatch(line -> line.equals(written) || healthy.contains(line));
    if (!areOthersInPlace) {
      return Remedy.of(
          "otherwise put the old address back for now, and run again. Change one line at a time, and only while all other members are healthy");
    }
    return Remedy.when(
        "if %s is to move, ".formatted(running.name()),
        "first give its Pi the address %s and reboot it; then: %s",
        written.address(),
        Remedies.rollOutTo(running.name().value()));
  }

  /** Says that the certificates of these members are from a CA that the seed does not trust. */
  public Refusal ofAuthority(List<Member> members) {
    String names = Enumeration.and(members.stream().map(member -> member.name().value()).toList());
    return Refusal.stands(
        "this seed has another CA than the cluster: %s/%s has not issued the certificates of %s"
            .formatted(place, CertificateFiles.CA, names),
        Remedies.USE_FIRST_SEED,
        Remedies.recoverSeed(place, members.get(0).address()));
  }
}
