package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.NetworkNeeds;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The networks of the owner's machine, in one of which the Pis usually are. Finding them sends no
 * packet.
 *
 * @param addresses this machine's own addresses, each with its network
 * @param gateways the gateways of its default routes, the preferred one first
 */
public record LocalNetworks(List<Subnet> addresses, List<IpAddress> gateways) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A default route in Linux's /proc/net/route, which lists the lowest metric first. */
  private static final Pattern OF_LINUX =
      Pattern.compile("(?m)^\\S+\\t0{8}\\t(?!0{8})(\\p{XDigit}{8})(?:\\t\\w+){4}\\t0{8}\\t");

  /** A default route in the output of `netstat -rn` on macOS. */
  private static final Pattern OF_MACOS = Pattern.compile("(?m)^default +([\\d.]+) ");

  public static LocalNetworks here(Map<String, String> environment) {
    return new LocalNetworks(ownAddresses(), gatewaysIn(routes(environment)));
  }

  private static List<Subnet> ownAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(device -> device.getInterfaceAddresses().stream())
          .filter(own -> isReachable(own.getAddress()))
          .map(LocalNetworks::subnet)
          .toList();
    } catch (SocketException e) {
      // Java throws this if no interface has an address.
      return List.of();
    }
  }

  private static boolean isReachable(InetAddress address) {
    return !address.isLoopbackAddress() && !address.isLinkLocalAddress();
  }

  /** An address from DHCPv6 has the prefix length 128, although its network has 64. */
  private static Subnet subnet(InterfaceAddress own) {
    IpAddress address = new IpAddress(own.getAddress().getHostAddress().replaceFirst("%.*", ""));
    return new Subnet(address, Math.min(own.getNetworkPrefixLength(), CardNetwork.USUAL_OF_IPV6));
  }

  private static String routes(Map<String, String> environment) {
    Path ofLinux = Path.of(NetworkNeeds.ROUTES.value());
    try {
      return Files.exists(ofLinux)
          ? new String(Files.readAllBytes(ofLinux), StandardCharsets.US_ASCII)
          : Commands.ofUser(environment).run(TIMEOUT, "netstat", "-rn").out();
    } catch (IOException | HostFailure e) {
      // `card` then guesses the gateway, and prints it.
      return "";
    }
  }

  /** Reads the IPv4 gateways from the routing table of Linux or macOS. */
  static List<IpAddress> gatewaysIn(String routes) {
    if (routes.startsWith("Iface")) {
      return OF_LINUX
          .matcher(routes)
          .results()
          .map(route -> Integer.reverseBytes(Integer.parseUnsignedInt(route.group(1), 16)))
          .map(IpAddress::ofV4)
          .toList();
    }
    return OF_MACOS
        .matcher(routes)
        .results()
        .flatMap(route -> IpAddress.read(route.group(1)).stream())
        .toList();
  }

  /** Returns the prefix length of the smallest of these networks in which a Pi has this address. */
  public Optional<Integer> prefixOf(IpAddress host) {
    return addresses.stream()
        .filter(own -> own.contains(host) && own.hasRoomForHosts())
        .map(Subnet::prefix)
        .max(Comparator.naturalOrder());
  }

  /** Returns this machine's gateway in a network. */
  public Optional<IpAddress> gatewayIn(Subnet network) {
    return gateways.stream().filter(network::contains).findFirst();
  }

  /** Returns why this machine may not reach a Pi with this address, and what to do. */
  public Optional<String> warning(IpAddress host) {
    if (addresses.stream().anyMatch(own -> own.address().equals(host))) {
      return Optional.of(
          host + " is this machine's own address: run `card` again with a free one for the Pi");
    } else if (prefixOf(host).isPresent()) {
      return Optional.empty();
    }
    String own =
        addresses.stream()
            .filter(network -> network.address().isV4() == host.isV4())
            .map(Subnet::toString)
            .collect(Collectors.joining(", "));
    return Optional.of(
        "%s is in none of this machine's networks (it has %s): unless the Pi goes into another"
                .formatted(host, own.isEmpty() ? "none" : own)
            + " network, run `card` again with a free address in yours");
  }
}
