package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.BadInput;
import java.util.Optional;

/**
 * The K3s that runs on a host, as a server or an agent. The script `look` finds it in the same way.
 *
 * @param service the name of its service
 * @param certificate the certificate with which it logs in to the API of K3s
 */
public record RunningK3s(String service, HostPath certificate) {
  /** Returns the K3s on this host; empty if it is not started, or has a damaged configuration. */
  public static Optional<RunningK3s> on(Host host) {
    Optional<HostPath> agent = Agent.find(host).map(Agent::service);
    HostPath service = agent.orElse(ServerSettings.SERVICE);
    String name = service.name();
    if (host.look(service).content().isEmpty() || !host.isRunning(name)) {
      return Optional.empty();
    }
    try {
      HostPath folder = new ServerSettings(host, service).dataDir().parent();
      String file = agent.isPresent() ? "agent/client-kubelet.crt" : "server/tls/client-admin.crt";
      return Optional.of(new RunningK3s(name, folder.child(file)));
    } catch (BadInput e) {
      // The command `k3s` names the mistake.
      return Optional.empty();
    }
  }
}
