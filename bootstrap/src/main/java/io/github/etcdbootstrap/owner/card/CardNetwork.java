package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The fixed network settings of a host.
 *
 * @param cable the network interface, for example eth0
 * @param prefix the length of the network prefix
 * @param gateway only empty for IPv6, where routers announce themselves
 */
public record CardNetwork(
    String cable,
    IpAddress address,
    int prefix,
    Optional<IpAddress> gateway,
    List<IpAddress> nameServers)
    implements HostNetwork {
  private static final int USUAL = 24;
  static final int USUAL_OF_IPV6 = 64;

  /**
   * Completes the settings that were not given with those of most home networks: 256 addresses, the
   * first of which belongs to the router, which also answers DNS requests.
   *
   * @throws BadInput if a host cannot have these settings
   */
  public static CardNetwork of(
      String cable,
      IpAddress address,
      Optional<Integer> prefix,
      Optional<IpAddress> gateway,
      List<IpAddress> nameServers) {
    boolean old = address.isV4();
    CardNetwork alone =
        new CardNetwork(
            cable,
            address,
            prefix.orElse(old ? USUAL : USUAL_OF_IPV6),
            Optional.empty(),
            List.of());
    alone.requireHost();
    Optional<IpAddress> router =
        gateway.or(() -> old ? Optional.of(alone.subnet().first()) : gateway);
    router.ifPresent(alone::requireRouter);
    List<IpAddress> resolvers =
        nameServers.isEmpty() && old ? router.stream().toList() : nameServers;
    if (resolvers.isEmpty()) {
      throw new BadInput(
          address + ": the name server of an IPv6 network cannot be guessed",
          "name it, such as your router: --dns ADDRESS");
    }
    return new CardNetwork(cable, address, alone.prefix, router, List.copyOf(resolvers));
  }

  /**
   * Returns the earlier card with the settings for a new one: that of this host, or otherwise the
   * newest one in the same network. Another host may have another interface.
   */
  public static Optional<CardSettings.Card> earlier(Member host, List<CardSettings.Card> cards) {
    List<CardSettings.Card> near =
        cards.stream()
            .filter(
                card -> new Subnet(card.host().address(), card.prefix()).contains(host.address()))
            .toList();
    return near.stream()
        .filter(card -> card.host().name().equals(host.name()))
        .findFirst()
        .or(
            () ->
                near.stream()
                    .reduce((older, newer) -> newer)
                    .map(CardSettings.Card::withUsualCable));
  }

  /**
   * Returns what to save for the next card of a host.
   *
   * @param keys the login keys that the owner has named
   */
  public CardSettings.Card settings(Member host, List<String> keys) {
    boolean usual = nameServers.equals(gateway.stream().toList());
    return new CardSettings.Card(
        host, cable, prefix, gateway, usual ? List.of() : nameServers, keys);
  }

  private Subnet subnet() {
    return new Subnet(address, prefix);
  }

  private void requireHost() {
    InetAddress inet = address.inet();
    if (inet.isLoopbackAddress() || inet.isMulticastAddress() || inet.isLinkLocalAddress()) {
      throw new BadInput(
          address + " is not the address of a single host",
          "choose a free address in your network, outside the range that your router assigns");
    }
    if (!subnet().hasRoomForHosts()) {
      throw new BadInput(
          "%s/%d: expected a network of %d to %d bits"
              .formatted(address, prefix, Subnet.WIDEST, subnet().narrowest()),
          "write it like %s/%d".formatted(address, USUAL));
    }
    if (subnet().isWholeNetwork()) {
      throw new BadInput(
          "%s/%d is the address of a whole network, not of a host".formatted(address, prefix),
          "choose another one for this host");
    }
  }

  private void requireRouter(IpAddress router) {
    if (router.equals(address)) {
      throw new BadInput(
          address + " is also the router's address",
          "choose another one for this host, or name your router: --gateway ADDRESS");
    }
    boolean isNear = router.inet().isLinkLocalAddress() && router.isV4() == address.isV4();
    if (!isNear && !subnet().contains(router)) {
      throw new BadInput(
          "--gateway %s is not in the network of %s/%d".formatted(router, address, prefix),
          "name your router's address there, or say how many bits the network has, such as %s/16"
              .formatted(address));
    }
  }

  @Override
  public String interfaces() {
    return "auto lo\niface lo inet loopback\n\nauto %1$s\niface %1$s %2$s static\n"
            .formatted(cable, address.isV4() ? "inet" : "inet6")
        + "\taddress %s\n\tnetmask %s\n"
            .formatted(address, address.isV4() ? subnet().netmask() : prefix)
        + gateway.map("\tgateway %s\n"::formatted).orElse("");
  }

  @Override
  public String resolvers() {
    return nameServers.stream().map("nameserver %s\n"::formatted).collect(Collectors.joining());
  }

  /** Describes all settings, so that the owner can check the ones that were not given. */
  @Override
  public String toString() {
    String router = gateway.map(IpAddress::value).orElse("by IPv6");
    String resolvers = String.join(", ", nameServers.stream().map(IpAddress::value).toList());
    return "%s/%d on %s, gateway %s, DNS %s".formatted(address, prefix, cable, router, resolvers);
  }
}
