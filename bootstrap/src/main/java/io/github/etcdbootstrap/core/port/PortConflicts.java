package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds programs that use the ports that etcd needs. */
public final class PortConflicts {
  /** K3s runs its own etcd, whose ports cannot be changed. */
  public static final Problem K3S_OWN_ETCD =
      new Problem(
          "K3s already has its own etcd with data here, on the ports that this one needs",
          Remedy.here(
                  "to keep that one, join K3s' other servers to it and do not use this program:"
                      + " https://docs.k3s.io/datastore/ha-embedded; to give it up: ",
                  "rc-service k3s stop")
              .then(", then run again"));

  private PortConflicts() {}

  /** Returns the ports that etcd will listen on. */
  public static Set<Integer> of(Endpoints endpoints) {
    return addresses(endpoints).map(URI::getPort).collect(Collectors.toSet());
  }

  /** Returns a problem for each port that a program other than etcd uses. */
  public static List<Problem> taken(List<Host.Listener> listeners, Endpoints endpoints) {
    return conflicting(listeners, endpoints).stream()
        .filter(listener -> !isEtcd(listener))
        .map(PortConflicts::problem)
        .distinct()
        .toList();
  }

  private static Problem problem(Host.Listener listener) {
    return listener.process().filter(p -> p.program().startsWith("k3s")).isPresent()
        ? K3S_OWN_ETCD
        : new Problem(
            "port %d, which etcd needs, is taken by %s"
                .formatted(listener.port(), listener.describeProcess()),
            "stop that program or let it use another port, then run again");
  }

  /**
   * Returns the ports that another etcd uses. The service may be starting or stopping it, so that
   * can pass.
   */
  public static List<Host.Listener> takenByEtcd(
      List<Host.Listener> listeners, Endpoints endpoints) {
    return conflicting(listeners, endpoints).stream().filter(PortConflicts::isEtcd).toList();
  }

  private static List<Host.Listener> conflicting(
      List<Host.Listener> listeners, Endpoints endpoints) {
    return listeners.stream()
        .filter(l -> addresses(endpoints).anyMatch(a -> isConflicting(l, a)))
        .toList();
  }

  private static boolean isConflicting(Host.Listener listener, URI wanted) {
    IpAddress address = listener.address();
    String host = wanted.getHost().replaceAll("[\\[\\]]", "");
    return listener.port() == wanted.getPort()
        && (address.inet().isAnyLocalAddress() || address.equals(new IpAddress(host)));
  }

  private static boolean isEtcd(Host.Listener listener) {
    return listener.process().filter(p -> p.program().equals("etcd")).isPresent();
  }

  private static Stream<URI> addresses(Endpoints endpoints) {
    return Stream.of(
            Stream.of(endpoints.listenPeer()),
            endpoints.listenClients().stream(),
            Stream.of(endpoints.metrics().toString()))
        .flatMap(urls -> urls)
        .map(URI::create);
  }
}
