package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds out at the end of a run whether the cluster is up: a leader has to answer. Hosts that were
 * reached, and were healthy when the run began, do not prove that.
 *
 * @param members all members in the inventory
 * @param healthy the hosts on which the run succeeded
 */
public record LeaderCheck(List<Member> members, List<ReachedHost> healthy) {
  boolean succeeds() {
    // Only a leader can answer this question. A new one may just be elected.
    return Stream.of(healthy, healthy)
        .flatMap(List::stream)
        .anyMatch(host -> host.members().areKnown());
  }

  /** Says what it means that there is none, and what to do. */
  public String problem(SuggestedCommand next, CardAdvice cards) {
    List<String> silent =
        members.stream()
            .map(member -> member.name())
            .filter(name -> healthy.stream().noneMatch(host -> name.matchesHostname(host.name())))
            .map(Object::toString)
            .toList();
    SilentMembers others = new SilentMembers(silent, members.size());
    return silent.isEmpty() || others.hasMajority()
        ? "error: no member of etcd is the leader, so the cluster cannot work now\n  do: run again in a"
            + " minute, and check the network between the Pis if this stays: "
            + next
        : "error: etcd has no leader. %s\n%s"
            .formatted(others.state(), next.remedies(others, cards));
  }
}
