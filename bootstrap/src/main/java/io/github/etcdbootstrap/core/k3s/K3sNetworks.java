package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ipv4Network;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The networks that K3s makes for pods and services. On a host that has an address or a route there
 * already, one of the two no longer works.
 */
public record K3sNetworks(List<Ipv4Network> pods, List<Ipv4Network> services) {
  /** The networks that K3s makes unless its options say otherwise. */
  public static final K3sNetworks USUAL = of(any -> Optional.empty());

  private static final String PODS = "cluster-cidr";
  private static final String SERVICES = "service-cidr";

  /** Matches the options that set these networks. */
  private static final String OPTIONS = "--?(" + PODS + "|" + SERVICES + "|cluster-dns)(=.*)?";

  /**
   * Reads the networks from K3s' options. IPv6 ones are left out.
   *
   * @param option returns the value of an option, if it is set
   */
  public static K3sNetworks of(Function<String, Optional<String>> option) {
    return new K3sNetworks(
        read(option.apply(PODS).orElse("10.42.0.0/16")),
        read(option.apply(SERVICES).orElse("10.43.0.0/16")));
  }

  /** Reads the networks from a list of options, each with its value. The first one counts. */
  public static K3sNetworks of(List<String> options) {
    return of(name -> ServerOptions.value(options, name));
  }

  private static List<Ipv4Network> read(String value) {
    return Stream.of(value.split(","))
        .flatMap(text -> Ipv4Network.read(text.strip()).stream())
        .toList();
  }

  /**
   * Returns which of these networks contains an address, for a message: "K3s' pods (10.42.0.0/16)".
   */
  public Optional<String> overlap(IpAddress address) {
    return address.isV4() ? overlap(Ipv4Network.of(address)) : Optional.empty();
  }

  /**
   * Returns which of these networks contains another one. A host may well have a larger one: the
   * more precise route counts.
   */
  public Optional<String> overlap(Ipv4Network other) {
    return Stream.concat(
            pods.stream().filter(own -> own.contains(other)).map(own -> "K3s' pods (" + own + ")"),
            services.stream()
                .filter(own -> own.contains(other))
                .map(own -> "K3s' services (" + own + ")"))
        .findFirst();
  }

  /** Returns the options for networks that contain none of these. */
  public static List<String> optionsWithout(Collection<Ipv4Network> taken) {
    return IntStream.iterate(52, number -> number < 250, number -> number + 10)
        .mapToObj(
            number ->
                List.of(
                    "--%s=10.%d.0.0/16".formatted(PODS, number),
                    "--%s=10.%d.0.0/16".formatted(SERVICES, number + 1),
                    "--cluster-dns=10.%d.0.10".formatted(number + 1)))
        .filter(
            options -> taken.stream().allMatch(network -> of(options).overlap(network).isEmpty()))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Says how to keep K3s' networks apart from those of a host.
   *
   * @param typed the options with which the owner installs K3s
   * @param hasServers true if K3s runs somewhere already
   */
  public static String remedy(
      Collection<Ipv4Network> taken, List<String> typed, boolean hasServers) {
    if (hasServers) {
      return "give this host another network, since K3s cannot change its own later";
    }
    Stream<String> others = typed.stream().filter(option -> !option.matches(OPTIONS));
    String all =
        Stream.concat(others.map(SecretOptions::hide), optionsWithout(taken).stream())
            .map(Shell::quote)
            .collect(Collectors.joining(" "));
    return "give K3s other networks: --k3s-extra-args %s; or, without `up`, write these options into /etc/rancher/k3s/config.yaml on each server"
        .formatted(Shell.quote(all));
  }
}
