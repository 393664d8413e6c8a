package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The hosts whose cards `card` has prepared, and which no `up` has reached yet. */
public record PreparedHosts(UpSeed seed) {
  private List<Destination> all(Predicate<Member> wanted) {
    return new PreparedCards(seed.folder())
        .unused().stream()
            .map(PreparedCards.Card::host)
            .filter(wanted)
            .map(
                host -> Destination.of("root@" + host.address()).withKnownName(host.name().value()))
            .toList();
  }

  /** Returns the first members of a cluster that does not exist yet. */
  public List<Destination> firstMembers() {
    return all(any -> true);
  }

  /**
   * Says how to add the hosts that are neither members nor agents; empty if there are none. Their
   * owner has to decide what they become.
   *
   * @param isAgent recognizes agents
   */
  public String toAdd(ClusterSpec spec, Predicate<Destination> isAgent, SuggestedCommand next) {
    return all(host -> spec.members().stream().noneMatch(host::clashesWith)).stream()
        .filter(isAgent.negate())
        .map(
            host ->
                "To add the prepared card of %s: %s\nOr to run only pods there: %s"
                    .formatted(
                        host.label(),
                        next.with(host.login()),
                        next.with("--agent " + host.login())))
        .collect(Collectors.joining("\n"));
  }
}
