package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The addresses of a host, and those from which it reaches other members. etcd lets the kernel
 * choose the source of its connections, and a member rejects one whose source is not in the
 * certificate.
 *
 * @param sources the source address for each other member that has a route
 */
public record HostRoutes(List<Assigned> addresses, Map<IpAddress, IpAddress> sources) {
  private static final Pattern ADDRESS =
      Pattern.compile("\\d+: ([^\\s@]+)\\S*\\s+inet6? ([^\\s/]+)/(\\d{1,3})( .*)?");
  private static final Pattern ROUTE = Pattern.compile("route (\\S+) .*\\bsrc (\\S+).*");

  /**
   * An address of a network interface.
   *
   * @param secondary whether the interface had another address in this network before
   */
  public record Assigned(String device, IpAddress address, int prefix, boolean secondary) {
    /** Returns whether this is the host's main IPv4 address in the network of another one. */
    private boolean isMainFor(Assigned other) {
      return address.isV4()
          && other.address.isV4()
          && !secondary
          && prefix < 32
          && !address.equals(other.address)
          && (other.prefix == 32 || other.secondary && device.equals(other.device))
          && new Ipv4Network(Ipv4Network.of(address).first(), prefix)
              .contains(Ipv4Network.of(other.address));
    }
  }

  /** Parses the output of the script `network sources`. */
  public static HostRoutes parse(String output) {
    List<Assigned> addresses = new ArrayList<>();
    Map<IpAddress, IpAddress> sources = new LinkedHashMap<>();
    for (String line : output.lines().toList()) {
      Matcher address = ADDRESS.matcher(line);
      Matcher route = ROUTE.matcher(line);
      if (address.matches()) {
        int prefix = Integer.parseInt(address.group(3));
        IpAddress.read(address.group(2))
            .map(own -> new Assigned(address.group(1), own, prefix, line.contains(" secondary")))
            .ifPresent(addresses::add);
      } else if (route.matches()) {
        IpAddress.read(route.group(1))
            .ifPresent(
                to -> IpAddress.read(route.group(2)).ifPresent(from -> sources.put(to, from)));
      }
    }
    return new HostRoutes(addresses, sources);
  }

  /**
   * Returns why a member cannot use its address on this host.
   *
   * @param isCovered whether the member's peer certificate covers an address
   */
  public Optional<Problem> problem(Member self, Predicate<IpAddress> isCovered) {
    return find(self.address())
        .flatMap(own -> floating(self, own).or(() -> otherSource(self, own, isCovered)));
  }

  private Optional<Assigned> find(IpAddress address) {
    return addresses.stream().filter(own -> own.address.equals(address)).findFirst();
  }

  private Optional<Problem> floating(Member self, Assigned own) {
    return addresses.stream()
        .filter(main -> main.isMainFor(own))
        .findFirst()
        .map(
            main ->
                new Problem(
                    "%s has %s (%s) as a secondary address beside %s: kube-vip or keepalived may move it to another machine"
                        .formatted(self.name(), own.address, own.device, main.address),
                    "name the Pi by its own address, %s; if cluster.yml has %s, change it there"
                        .formatted(main.address, own.address)));
  }

  private Optional<Problem> otherSource(Member self, Assigned own, Predicate<IpAddress> isCovered) {
    return sources.entrySet().stream()
        .filter(
            route ->
                !route.getValue().equals(own.address) && !route.getValue().equals(route.getKey()))
        .filter(route -> route.getValue().isV4() == own.address.isV4())
        .filter(route -> !isCovered.test(route.getValue()))
        .findFirst()
        .map(route -> otherSource(self, own, route.getKey(), route.getValue()));
  }

  private Problem otherSource(Member self, Assigned own, IpAddress to, IpAddress source) {
    String device = find(source).map(Assigned::device).orElse(own.device);
    String fix =
        device.equals(own.device)
            ? "remove %s from %s".formatted(source, device)
            : "turn %s off for good (/etc/network/interfaces), or give its routes a higher metric than those of %s"
                .formatted(device, own.device);
    return new Problem(
        "%s reaches the others from %s (%s), not from %s, so their etcd rejects its connections"
            .formatted(self.name(), source, device, own.address),
        "on that Pi %s, until `ip route get %s` shows src %s; or, if %s never changes, make that the member's address"
            .formatted(fix, to, own.address, source));
  }
}
