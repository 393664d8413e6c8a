package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the member to restore from after the addresses have changed. All still have their data
 * then, and this host's may be the oldest.
 *
 * @param lost the members whose data the owner has given up
 */
record RenumberedRestore(World world, Facts facts, NodeConfig config, LostMembers lost)
    implements Evidence {

  /** Returns the steps that must come first; empty once all others are stopped and given up. */
  Optional<Refusal> refusal() {
    List<Member> candidates =
        config.members().stream()
            .filter(member -> running().contains(member) || !lost.includes(Voter.of(member)))
            .toList();
    if (candidates.size() == 1
        || facts.quorum().isPresent()
        || Renumbering.of(config, facts.identity(), pages().toList()).isEmpty()) {
      return Optional.empty();
    }
    Map<Member, Long> revisions =
        world
            .cluster()
            .revisions(
                candidates.stream()
                    .filter(member -> member.equals(config.self()) || running().contains(member))
                    .toList());
    List<String> seen =
        candidates.stream()
            .map(
                member ->
                    member.name()
                        + (revisions.containsKey(member)
                            ? " has revision " + revisions.get(member)
                            : " does not tell its revision"))
            .toList();
    List<Member> unknown =
        candidates.stream().filter(member -> !revisions.containsKey(member)).toList();
    if (!unknown.isEmpty()) {
      return Optional.of(
          Refusal.stands(
              "it is not known which member has the newest data",
              seen,
              Remedy.of("on %s: %s", names(unknown), Remedy.program("apply" + seedOption())),
              Remedy.of(
                  "then repeat this command; to do without a member's data, stop its etcd, and add --lost NAME on another Pi")));
    }
    Member newest =
        candidates.stream()
            .max(
                Comparator.<Member, Long>comparing(revisions::get)
                    .thenComparing(config.self()::equals))
            .orElseThrow();
    String name = newest.name().value();
    return Optional.of(
        Refusal.stands(
            name + " has the newest data, and the others must stop before it is restored",
            seen,
            Remedy.of("on %s: rc-service etcd stop", names(without(newest, candidates))),
            DisasterRecovery.restore(
                    seedOption(), LostMembers.of(without(newest, config.members())).typed())
                .at(Place.of(name))
                .after("then on %s: ".formatted(name))));
  }

  private String seedOption() {
    return world.seed().isOnCard() ? "" : " --seed " + Shell.quote(seed().place());
  }

  private static List<Member> without(Member one, List<Member> all) {
    return all.stream().filter(member -> !member.equals(one)).toList();
  }

  private static String names(List<Member> members) {
    return members.stream().map(member -> member.name().value()).collect(Collectors.joining(", "));
  }
}
