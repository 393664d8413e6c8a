package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.PortConflicts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names, ports and mounts that the member needs on this host. They are only examined if the
 * member is not healthy, and the mounts also if there is something to write.
 *
 * @param names the names under which peers find each other, with the addresses they resolve to
 * @param listeners what listens on etcd's ports while the service's etcd does not run
 * @param mounts the mounts of the folders that this program writes to
 */
public record HostEnvironment(
    Map<String, List<IpAddress>> names,
    List<Host.Listener> listeners,
    Map<HostPath, Host.Mount> mounts) {
  static final HostEnvironment NOT_ASKED = new HostEnvironment(Map.of(), List.of(), Map.of());

  public HostEnvironment {
    names = Map.copyOf(names);
    listeners = List.copyOf(listeners);
    mounts = Map.copyOf(mounts);
  }

  static HostEnvironment look(Host host, NodeConfig config, Host.ServiceState service) {
    return new HostEnvironment(
        names(host, config), listeners(host, config, service), mounts(host, config));
  }

  private static List<Host.Listener> listeners(
      Host host, NodeConfig config, Host.ServiceState service) {
    if (!service.pids().isEmpty()) {
      return List.of();
    }
    // An etcd that keeps exiting may be gone before the owner of its socket is looked up.
    return host.listeners(PortConflicts.of(config.endpoints())).stream()
        .filter(listener -> listener.process().isPresent() || !service.isBetweenStarts())
        .toList();
  }

  /** Resolves the members' names, unless there is no domain or the hosts file will have them. */
  static Map<String, List<IpAddress>> names(Host host, NodeConfig config) {
    return config.spec().needsNameServer()
        ? host.resolve(
            config.members().stream()
                .map(m -> config.spec().fullName(m.name()))
                .collect(Collectors.toSet()))
        : Map.of();
  }

  public static Map<HostPath, Host.Mount> mounts(Host host, NodeConfig config) {
    // Everything that this program writes is below these folders, and each can be a mount point.
    return Stream.of(
            Layout.RELEASES,
            Layout.RUNNER.parent(),
            Layout.PROGRAMS,
            HostPath.of("/etc"),
            Layout.ETC,
            Layout.STATE,
            Layout.LOGS,
            config.dataDir())
        .distinct()
        .collect(Collectors.toMap(folder -> folder, host::mount));
  }

  /** The mount that {@code path} is on; empty if the mounts were not looked at. */
  public Optional<Host.Mount> mountOf(HostPath path) {
    return mounts.entrySet().stream()
        .filter(folder -> path.isUnder(folder.getKey()))
        .max(Comparator.comparing(folder -> folder.getKey().value().length()))
        .map(Map.Entry::getValue);
  }
}
