package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;

/**
 * Installs a server again with other options if K3s has refused the first ones. That is only done
 * where `up` itself has installed K3s, and its node has never been ready or listed.
 */
public record K3sFirstStart(K3sNodes nodes, K3sInstallChoice lines) {
  /** The script `k3s` creates this file, and deletes it once the node is ready. */
  private static final HostPath PENDING = HostPath.of("/etc/rancher/k3s/first-start");

  /** Returns true if `up` has installed K3s on a host, and its node has never been ready. */
  public static boolean isPendingOn(ReachedHost host) {
    return !host.read(PENDING).isEmpty();
  }

  /** Returns the result of preparing a host, with the installer as its next command if needed. */
  HostResult corrected(HostResult prepared, K3sRequest order) {
    ReachedHost host = prepared.host();
    if (!order.isWanted() || !prepared.succeeded() || nodes.node(host).isPresent()) {
      return prepared;
    }
    return HostResult.of(host, () -> hasOtherOptions(host) ? installAgain(host) : prepared);
  }

  private boolean hasOtherOptions(ReachedHost host) {
    if (!isPendingOn(host)) {
      return false;
    }
    List<String> words =
        ServerSettings.ServiceArguments.words("", host.read(ServerSettings.SERVICE));
    return !words.isEmpty() && !words.subList(1, words.size()).equals(lines.of(host).arguments());
  }

  private HostResult installAgain(ReachedHost host) {
    return HostResult.of(
        host, ExitCode.OK, new Message(Message.Kind.COMMAND, lines.of(host) + "\n"));
  }
}
