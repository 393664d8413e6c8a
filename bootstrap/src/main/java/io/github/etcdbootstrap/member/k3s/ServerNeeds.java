package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNetworks;
import io.github.etcdbootstrap.core.k3s.MemoryCgroup;
import io.github.etcdbootstrap.core.k3s.NetworkNeeds;
import io.github.etcdbootstrap.core.k3s.PlannedOptions;
import io.github.etcdbootstrap.core.k3s.PortNeeds;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks what a K3s server needs from its host and its network. K3s itself does not always report
 * what is missing.
 *
 * @param options the options that the server will have
 */
record ServerNeeds(Host host, PlannedOptions options, NodeName name) {
  private static final HostPath OPENRC = HostPath.of("/etc/rc.conf");

  /** The ports of Traefik, which K3s opens on every host. */
  private static final Set<Integer> WEB_PORTS = Set.of(80, 443);

  List<Problem> missing() {
    List<Problem> problems = new ArrayList<>();
    new MemoryCgroup(this::text).problem().ifPresent(problems::add);
    problems.addAll(PortNeeds.taken(host.listeners(PortNeeds.OF_SERVER)));
    // Later K3s has routes of its own.
    if (!options.settings().isInstalled()) {
      problems.addAll(
          new NetworkNeeds(
                  text(NetworkNeeds.ROUTES),
                  host.identity().addresses(),
                  K3sNetworks.of(options::value),
                  options.typed(),
                  !options.servers().isEmpty())
              .missing());
      name.beforeInstallation().ifPresent(problems::add);
    }
    return problems;
  }

  /** Returns warnings about what does not keep K3s from starting, or only newer releases. */
  List<String> warnings() {
    return Stream.of(oldCgroups(), takenWebPorts()).flatMap(Optional::stream).toList();
  }

  private Optional<String> oldCgroups() {
    return Optional.of(
            "K3s from 1.35 on does not start with cgroups of version 1: remove rc_cgroup_mode from"
                + " %s, and reboot".formatted(OPENRC))
        .filter(
            any -> text(OPENRC).matches("(?s)(|.*\n)rc_cgroup_mode=[\"']?(hybrid|legacy)\\b.*"));
  }

  /** Traefik gets all connections to these ports, also those for a program of the host itself. */
  private Optional<String> takenWebPorts() {
    boolean isTraefikOff =
        options
            .values("disable")
            .flatMap(value -> Stream.of(value.split(" *, *")))
            .anyMatch(Set.of("traefik", "servicelb")::contains);
    String taken =
        (isTraefikOff ? List.<Host.Listener>of() : host.listeners(WEB_PORTS))
            .stream()
                .filter(l -> !PortNeeds.isServer(l))
                .map(l -> "port %d of %s".formatted(l.port(), l.describeProcess()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    return Optional.of(
            "K3s' Traefik takes over %s: to prevent that, install K3s with --disable traefik"
                .formatted(taken))
        .filter(any -> !taken.isEmpty());
  }

  private String text(HostPath file) {
    return host.look(file).content().map(Content::text).orElse("");
  }
}
