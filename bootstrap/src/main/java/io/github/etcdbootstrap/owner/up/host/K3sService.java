package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.pki.K3sCertificate;
import java.util.Optional;

/**
 * The K3s that runs on a host, as the script `look` reports it.
 *
 * @param name the name of its service: `k3s` for a server, usually `k3s-agent` for an agent
 * @param folder its data folder
 * @param certificate the certificate with which it logs in to its API
 */
public record K3sService(
    String name, HostPath folder, boolean isAgent, K3sCertificate certificate) {
  /** Returns the K3s on a host; empty if none runs there. */
  public static Optional<K3sService> on(ReachedHost host) {
    return host.report().k3s().service(host.label());
  }
}
