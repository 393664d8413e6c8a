package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The download of one version of K3s on the hosts that are about to get a server. It is made once:
 * while the hosts are prepared if the owner has agreed by then, and otherwise afterwards.
 */
final class ServerDownloads {
  private final List<ReachedHost> hosts;
  private final List<ReachedHost> lacking;
  private final K3sInstallChoice lines;
  private final Progress view;

  private boolean isMade;
  private Optional<K3sVersion> version = Optional.empty();
  private Optional<HostFailure> unknownVersion = Optional.empty();
  private Map<ReachedHost, HostFailure> failures = Map.of();

  /**
   * @param lacking those of the hosts that need the download
   */
  ServerDownloads(
      List<ReachedHost> hosts, List<ReachedHost> lacking, K3sInstallChoice lines, Progress view) {
    this.hosts = hosts;
    this.lacking = lacking;
    this.lines = lines;
    this.view = view;
  }

  /** Downloads K3s, and keeps any failure for {@link #failures}. */
  void make() {
    if (isMade || lacking.isEmpty()) {
      return;
    }
    isMade = true;
    try {
      version = Optional.of(chooseVersion());
      failures = new K3sDownloads(view).fetchBesideOtherWork(lacking, version.get());
    } catch (HostFailure e) {
      unknownVersion = Optional.of(e);
    }
  }

  /**
   * Downloads K3s unless that is done, and returns the failures by host.
   *
   * @throws HostFailure if no version could be chosen
   */
  Map<ReachedHost, HostFailure> failures() {
    make();
    view.end();
    if (unknownVersion.isPresent()) {
      throw unknownVersion.get();
    }
    return failures;
  }

  /** Returns the version that waits on a host; empty if the host needs no download. */
  Optional<K3sVersion> on(ReachedHost host) {
    return lacking.contains(host) ? version : Optional.empty();
  }

  /** A server of an interrupted run decides, even if K3s does not list it yet. */
  private K3sVersion chooseVersion() {
    InstallLine line = lines.of(lacking.get(0));
    for (ReachedHost host : hosts) {
      if (line.version().isEmpty() && !lacking.contains(host)) {
        Optional<K3sVersion> installed = K3sFiles.versionOf(host, K3sFiles.PROGRAM);
        if (installed.isPresent()) {
          return installed.get();
        }
      }
    }
    return K3sDownloads.versionOf(line, lacking);
  }
}
