package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.function.Predicate;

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
  public List<Remedy> toAdd(ClusterSpec spec, Predicate<Destination> isAgent) {
    return all(host -> spec.members().stream().noneMatch(host::clashesWith)).stream()
        .filter(isAgent.negate())
        .map(
            host ->
                Remedy.of(
                    "To add the prepared card of %s: %s\nOr to run only pods there: %s",
                    host.label(),
                    Remedies.UP.with(host.login()),
                    Remedies.UP.with("--agent " + host.login())))
        .toList();
  }
}
