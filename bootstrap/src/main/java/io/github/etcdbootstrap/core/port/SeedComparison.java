package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.text.Enumeration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the owner's seed with the running cluster, for a run on a Pi, `up` and `status`. Where a
 * healthy cluster disagrees with the seed, the seed is the likely fault, and no Pi is to blame. The
 * ways out are in their order of harm.
 *
 * @param place the seed's folder
 */
public record SeedComparison(ClusterSpec spec, String place, OwnersCommands commands) {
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
   */
  public Optional<Refusal> ofAddresses(List<Member> healthy) {
    List<String> differences = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    List<String> moves = new ArrayList<>();
    for (Member running : healthy) {
      Optional<Member> written = otherLineOf(running);
      if (written.isPresent()) {
        IpAddress wanted = written.get().address();
        differences.add(
            "cluster.yml says %s, but %s is healthy at %s"
                .formatted(wanted, running.name(), running.address()));
        lines.add("%s: %s".formatted(running.name(), running.address()));
        moves.add(
            "if %s is to move, first give its Pi the address %s and reboot it; then: %s"
                .formatted(
                    running.name(),
                    wanted,
                    commands.of(ReaderRemedy.rollOutTo(running.name().value()))));
      }
    }
    if (differences.isEmpty()) {
      return Optional.empty();
    }
    String correct =
        "if that is a typo, correct it in %s/%s: %s"
            .formatted(place, ClusterSpec.FILE, String.join(", ", lines));
    return Optional.of(Refusal.stands(String.join("; ", differences), correct, moves.get(0)));
  }

  /** Says that the certificates of these members are from a CA that the seed does not trust. */
  public Refusal ofAuthority(List<Member> members) {
    String names = Enumeration.and(members.stream().map(member -> member.name().value()).toList());
    return Refusal.stands(
        "this seed has another CA than the cluster: %s/%s has not issued the certificates of %s"
            .formatted(place, CertificateFiles.CA, names),
        commands.of(ReaderRemedy.USE_FIRST_SEED),
        commands.of(ReaderRemedy.recoverSeed(place, members.get(0).address())));
  }
}
