package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether another member may be removed, whose Pi was stolen or is gone for good, for the
 * command `leave NAME`.
 */
public record RemovalCheck(Facts facts, NodeConfig config, String name) implements Evidence {
  /** Returns {@code Keep} if the cluster does not list the member any more. */
  public static Decision decide(Facts facts, NodeConfig config, String name) {
    return new RemovalCheck(facts, config, name).decide();
  }

  private Decision decide() {
    if (facts.quorum().isEmpty()) {
      return new Decision.Refuse(
          Refusal.mayPass(
              "no quorum is reachable, and removing a member needs one",
              describePeers(),
              "start the other members, then run again"));
    }
    MemberList list = facts.quorum().get();
    List<ListedMember> listed =
        list.members().stream().filter(member -> member.name().equals(name)).toList();
    if (listed.isEmpty()) {
      return new Decision.Keep();
    } else if (listed.size() > 1) {
      return new Decision.Refuse(OwnMember.listedTwice(listed));
    }
    ListedMember gone = listed.get(0);
    return new Decision.Remove(list, gone.id())
        .unless(
            answers()
                .or(
                    () ->
                        new QuorumCheck(list, facts.peers().orElseThrow().statuses(), gone.id())
                            .refusal(QuorumCheck.Purpose.REMOVE)));
  }

  /** A member that runs should leave by itself, which also stops its etcd. */
  private Optional<Refusal> answers() {
    return running().stream()
        .filter(peer -> peer.name().value().equals(name))
        .findFirst()
        .map(
            peer ->
                Refusal.stands(
                    "%s is not gone: it runs at %s".formatted(name, peer.address()),
                    Remedy.program("leave").after("run there: "),
                    Remedy.when(
                        "or, if it was stolen, ",
                        "make sure that it cannot reach your network, then run this again")));
  }
}
