package io.github.etcdbootstrap.owner.up.spare;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.owner.up.host.HostAddress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.KnownHost;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Looks for Pis with spare cards. The router gave them their addresses, so all addresses in the
 * network of a silent member are asked for their ssh host key.
 */
record SparePiSearch(UpContext context, SpareCards cards) {
  private static final int USUAL_PREFIX = 24;

  /** In a larger network, only the thousand addresses around the member are asked. */
  private static final int WIDEST_PREFIX = 22;

  /**
   * Returns the Pis that have proved to have a spare card.
   *
   * @param silent the members that do not answer
   * @param reached the hosts that answer
   */
  List<SparePi> near(List<Member> silent, List<ReachedHost> reached) {
    Map<String, SpareCards.Card> byKey =
        cards.all().stream().collect(Collectors.toMap(SpareCards.Card::hostKey, card -> card));
    if (byKey.isEmpty()) {
      return List.of();
    }
    List<HostAddress> known =
        reached.stream().flatMap(host -> host.report().ownAddresses().stream()).toList();
    List<String> addresses =
        silent.stream()
            .map(Member::address)
            .filter(IpAddress::isV4)
            .flatMap(address -> network(address, known).others().stream())
            .filter(address -> known.stream().noneMatch(own -> own.address().equals(address)))
            .map(IpAddress::value)
            .distinct()
            .toList();
    return context.ssh().hostKeys(addresses).entrySet().stream()
        .filter(shown -> byKey.containsKey(shown.getValue()))
        .sorted(Map.Entry.comparingByKey())
        .flatMap(shown -> connect(shown.getKey(), byKey.get(shown.getValue())).stream())
        .toList();
  }

  /** Returns the network of a member, as the others or its last card know it. */
  private HostAddress network(IpAddress address, List<HostAddress> known) {
    int prefix =
        known.stream()
            .filter(own -> own.hasInNetwork(address))
            .map(HostAddress::prefix)
            .findFirst()
            .or(
                () ->
                    new CardSettings(cards.folder())
                        .all().stream()
                            .filter(card -> card.host().address().equals(address))
                            .map(CardSettings.Card::prefix)
                            .findFirst())
            .orElse(USUAL_PREFIX);
    return new HostAddress(address, "", Math.max(prefix, WIDEST_PREFIX));
  }

  private Optional<SparePi> connect(String address, SpareCards.Card card) {
    Destination to = Destination.of("root@" + address);
    KnownHost known = new KnownHost(card.name().value(), cards.folder().nameOf(SpareCards.FILE));
    try {
      return Optional.of(new SparePi(card, ReachedHost.of(to, context.ssh().connect(to, known))));
    } catch (HostFailure e) {
      context.view().say(e.problem());
      return Optional.empty();
    }
  }
}
