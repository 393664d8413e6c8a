package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ipv4Network;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the addresses and routes of a host before K3s is installed there, as a server or agent.
 *
 * @param text the host's {@link #ROUTES}; empty if it cannot be read
 * @param addresses the host's own addresses
 * @param networks the networks that K3s makes
 * @param typed the options with which the owner installs K3s
 * @param hasServers true if K3s runs somewhere already
 */
public record NetworkNeeds(
    String text,
    List<Host.NetworkAddress> addresses,
    K3sNetworks networks,
    List<String> typed,
    boolean hasServers) {
  /** The kernel's list of IPv4 routes, with addresses as hexadecimal numbers. */
  public static final HostPath ROUTES = HostPath.of("/proc/net/route");

  /** Matches the interfaces that K3s itself makes. */
  private static final Pattern OF_K3S = Pattern.compile("cni.*|flannel.*|kube-.*");

  /** The columns for the interface, the first address and the mask. */
  private static final Pattern ROUTE =
      Pattern.compile(
          "^(\\S+)\\t([0-9A-F]{8})\\t[0-9A-F]{8}(?:\\t\\w+){4}\\t([0-9A-F]{8})\\t",
          Pattern.MULTILINE);

  /** A network that this host reaches through one of its interfaces. */
  private record Route(String networkInterface, Ipv4Network network) {
    static Route of(MatchResult line) {
      return new Route(
          line.group(1),
          new Ipv4Network(
              Integer.reverseBytes(Integer.parseUnsignedInt(line.group(2), 16)),
              Integer.bitCount(Integer.parseUnsignedInt(line.group(3), 16))));
    }

    boolean isDefault() {
      return network.prefix() == 0;
    }

    @Override
    public String toString() {
      return "%s (%s)".formatted(network, networkInterface);
    }
  }

  public List<Problem> missing() {
    List<Route> routes = ROUTE.matcher(text).results().map(Route::of).toList();
    List<Problem> problems = new ArrayList<>();
    if (!text.isEmpty() && routes.stream().noneMatch(NetworkNeeds::leadsOut)) {
      problems.add(
          new Problem(
              "this host has no default route, and K3s does not start without one",
              "set a gateway in /etc/network/interfaces, and restart the host; any address of its"
                  + " network will do"));
    }
    // A host in a larger network has no route for its own address there.
    Stream<Route> own =
        addresses.stream()
            .filter(address -> address.address().isV4())
            .map(a -> new Route(a.networkInterface(), Ipv4Network.of(a.address())));
    overlap(
            Stream.concat(routes.stream().filter(route -> !route.isDefault()), own)
                .filter(route -> !OF_K3S.matcher(route.networkInterface()).matches())
                .toList())
        .ifPresent(problems::add);
    return problems;
  }

  /** The kernel also lists routes that reject everything, with `*` for the interface. */
  private static boolean leadsOut(Route route) {
    return route.isDefault() && !route.networkInterface().equals("*");
  }

  private Optional<Problem> overlap(List<Route> routes) {
    List<Ipv4Network> taken = routes.stream().map(Route::network).toList();
    for (Route route : routes) {
      Optional<String> use = networks.overlap(route.network());
      if (use.isPresent()) {
        String cause = "this host uses %s, which belongs to %s".formatted(route, use.get());
        return Optional.of(new Problem(cause, K3sNetworks.remedy(taken, typed, hasServers)));
      }
    }
    return Optional.empty();
  }
}
