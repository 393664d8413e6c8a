package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether this member may leave the cluster, for the command `leave`. */
public record LeaveCheck(Facts facts, NodeConfig config) implements Evidence {

  /** Returns {@code Keep} if the member has left already and nothing remains to be done here. */
  public static Decision decide(Facts facts, NodeConfig config) {
    return new LeaveCheck(facts, config).decide();
  }

  private Decision decide() {
    Optional<Refusal> notHere =
        new DataLocation(facts, config)
            .problem()
            .or(new IdentityCheck(facts, config)::anotherMember)
            .or(new FoundingRules(facts, config)::seedIsNeeded);
    if (notHere.isPresent()) {
      return new Decision.Refuse(notHere.get());
    } else if (birth().isEmpty()) {
      return new Decision.Refuse(
          Refusal.stands(
              "the seed in " + seed().place() + " knows no cluster that this host could leave",
              Remedy.of(
                  "run `%s` first: it takes the cluster over, or says what is wrong",
                  Remedy.program("apply"))));
    } else if (hasLeft()) {
      return facts.hasNoMember()
          ? new Decision.Keep()
          : new Decision.Leave(Optional.empty(), List.of());
    } else if (facts.quorum().isEmpty()) {
      return new Decision.Refuse(
          Refusal.mayPass(
              "no quorum is reachable, and removing a member needs one",
              describePeers(),
              "start the other members, then run again"));
    }
    return leave(facts.quorum().get(), ownEntries());
  }

  private Decision leave(MemberList list, List<ListedMember> own) {
    if (own.size() > 1) {
      return new Decision.Refuse(OwnMember.listedTwice(own));
    } else if (own.isEmpty() && ownIds().isEmpty()) {
      return new Decision.Refuse(
          Refusal.stands(
              config.self().name() + " is not a member of this cluster",
              describePeers(),
              "there is nothing to do"));
    }
    Optional<EtcdId> listed = own.stream().map(ListedMember::id).findFirst();
    List<EtcdId> ids = Stream.concat(ownIds().stream(), listed.stream()).distinct().toList();
    Optional<QuorumCheck> others =
        listed.map(id -> new QuorumCheck(list, facts.peers().orElseThrow().statuses(), id));
    return new Decision.Leave(listed, ids)
        .unless(
            list.voters().stream()
                .filter(m -> !isOwn(m) && !isOfInventory(m))
                .findFirst()
                .map(LeaveCheck::cannotBeAsked)
                .or(() -> others.flatMap(o -> o.refusal(QuorumCheck.Purpose.LEAVE))));
  }

  private boolean isOfInventory(ListedMember member) {
    return config.others().stream()
        .anyMatch(m -> member.peerUrls().contains(config.spec().peerUrl(m)));
  }

  /** Each member that stays must confirm that it knows of the removal. */
  private static Refusal cannotBeAsked(ListedMember member) {
    return Refusal.stands(
        "%s is a member, but cluster.yml does not list it at %s, so it cannot be asked about the"
                .formatted(QuorumCheck.name(member), String.join(", ", member.peerUrls()))
            + " removal",
        Remedy.of(
            "put it back into cluster.yml, then run again; remove a member from that file only after"
                + " it has left"),
        QuorumCheck.ifGone(member));
  }
}
