package io.github.etcdbootstrap.owner.up.spare;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.card.CardNetwork;
import io.github.etcdbootstrap.owner.card.LoginKeys;
import io.github.etcdbootstrap.owner.card.NewCard;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostAddress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns a spare card into the one that `card NAME` would have made for a member, and restarts the
 * Pi. The member gets new keys for that, since the spare card's own lay in a drawer.
 *
 * @param environment the variables of this machine's user, for the user's ssh keys
 */
record CardExchange(Folder seed, Map<String, String> environment) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HostPath REPOSITORIES = HostPath.of("/etc/apk/repositories");
  private static final HostPath LOGINS = HostPath.of("/root/.ssh/authorized_keys");
  private static final HostPath RESOLVERS = HostPath.of("/etc/resolv.conf");
  private static final Pattern RELEASE = Pattern.compile("/alpine/([^/\\s]+)/main");
  private static final Pattern ROUTER = Pattern.compile("(?m)^default via (\\S+)");
  private static final Pattern RESOLVER = Pattern.compile("(?m)^nameserver (\\S+)");

  /**
   * Makes the card that of this member.
   *
   * @throws HostFailure if the card cannot be written; it stays a spare card then
   */
  void give(SparePi pi, Member member) {
    ReachedHost host = pi.host();
    NewCard card = card(host, member);
    Content overlay = card.overlay(release(host)).toContent();
    host.requireSuccess(
        host.run(HostScript.CARD.call(member.name().value()).within(TIMEOUT).withInput(overlay)),
        "its card cannot be written",
        "take another card");
    card.recordIn(seed);
    MemberGate.toStop(host).restart();
    // Until now, ssh knew the Pi by this list.
    new SpareCards(seed).remove(pi.card().number());
  }

  private NewCard card(ReachedHost host, Member member) {
    CardSettings settings = new CardSettings(seed);
    Optional<CardSettings.Card> earlier = CardNetwork.earlier(member, settings.all());
    List<String> logins = settings.withoutStolen(host.read(LOGINS).lines().toList());
    if (logins.isEmpty()) {
      throw new HostFailure(
          host.problem(
              "this spare card accepts only ssh keys that were stolen",
              Remedy.owners("card --spare").after("prepare it again: ")));
    }
    return NewCard.of(
        member,
        network(host, member, earlier),
        LoginKeys.again(logins, environment),
        settings.withoutStolen(earlier.map(CardSettings.Card::keys).orElse(List.of())));
  }

  /** Takes the settings of an earlier card, or otherwise those that the router gave this Pi. */
  private static CardNetwork network(
      ReachedHost host, Member member, Optional<CardSettings.Card> earlier) {
    Optional<HostAddress> assigned =
        host.report().ownAddresses().stream()
            .filter(own -> own.hasInNetwork(member.address()))
            .findFirst();
    String said =
        earlier.isPresent()
            ? ""
            : host.ask("its routes", HostScript.NETWORK.call("routes"))
                + "\n"
                + host.read(RESOLVERS);
    return CardNetwork.of(
        assigned.map(HostAddress::networkInterface).orElse(CardSettings.USUAL_CABLE),
        member.address(),
        earlier.map(CardSettings.Card::prefix).or(() -> assigned.map(HostAddress::prefix)),
        earlier
            .map(CardSettings.Card::gateway)
            .orElseGet(() -> addresses(ROUTER, said).findFirst()),
        earlier
            .map(CardSettings.Card::nameServers)
            .orElseGet(() -> addresses(RESOLVER, said).toList()));
  }

  private static Stream<IpAddress> addresses(Pattern pattern, String said) {
    return pattern
        .matcher(said)
        .results()
        .flatMap(found -> IpAddress.read(found.group(1)).stream())
        .filter(IpAddress::isV4);
  }

  /** Returns the name of its Alpine in the folders of the mirrors. */
  private static String release(ReachedHost host) {
    Matcher named = RELEASE.matcher(host.read(REPOSITORIES));
    if (!named.find()) {
      throw new HostFailure(
          host.problem(REPOSITORIES + " names no mirror", "prepare the spare card again"));
    }
    return named.group(1);
  }
}
