package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The settings of kubectl on this machine, beside the seed's files. They name the address that K3s'
 * servers share, or otherwise a single server. Each `up` makes sure that this one answers, and
 * copies its keys, which end after a year.
 */
public record Kubeconfig(OwnersFolder seed) implements FleetStep {
  /** K3s writes this file whenever a server starts. */
  private static final HostPath ON_SERVER = HostPath.of("/etc/rancher/k3s/k3s.yaml");

  private static final String LOCAL = "https://127.0.0.1:";

  /** A plan names only the move to a shared address, since the agents then restart with it. */
  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> hosts =
        fleet.usable().stream()
            .filter(host -> fleet.workingServers().isEmpty() || !fleet.hasK3sFailed(host))
            .toList();
    Changes update = Changes.NONE.thenRun(() -> update(hosts));
    Optional<String> current = KubeconfigFile.serverIn(seed);
    return Seed.k3sAddress(seed)
        .filter(address -> !AddressCheck.holders(address, hosts).isEmpty())
        .filter(address -> current.isPresent() && !current.get().startsWith(url(address)))
        .map(address -> List.of("point the kubeconfig at K3s' address " + address))
        .map(words -> update.describedAs(words).leadingToMore())
        .orElse(update);
  }

  /**
   * Copies the settings from a server that answers, and returns that server. The one that they name
   * already is preferred.
   */
  public Optional<ReachedHost> update(List<ReachedHost> hosts) {
    String current = KubeconfigFile.serverIn(seed).orElse("");
    List<ReachedHost> candidates =
        hosts.stream()
            .filter(host -> host.address().isPresent() && host.report().k3s().answers())
            .sorted(Comparator.comparing(host -> !current.startsWith(url(host))))
            .toList();
    for (ReachedHost host : candidates) {
      try {
        KubeconfigFile settings =
            KubeconfigFile.read(ON_SERVER.value(), Content.of(host.report().k3s().kubeconfig()));
        String local = settings.serverOfK3s().orElse("");
        if (local.startsWith(LOCAL)) {
          String server = local.replace(LOCAL, sharedUrl(host, hosts).orElseGet(() -> url(host)));
          keepUnreadable();
          seed.update(Seed.KUBECONFIG, settings.forSeed(seed, server), Folder.Access.OWNER_ALONE);
          return Optional.of(host);
        }
      } catch (HostFailure | BadInput e) {
        // Another server has these settings too.
      }
    }
    return Optional.empty();
  }

  /** Keeps a file that cannot be read, since it may have the keys of other clusters. */
  private void keepUnreadable() {
    if (KubeconfigFile.in(seed).isEmpty()) {
      seed.read(Seed.KUBECONFIG)
          .ifPresent(old -> seed.replace(Seed.OLD_KUBECONFIG, old, Folder.Access.OWNER_ALONE));
    }
  }

  private static String url(ReachedHost host) {
    return "https://" + host.address().orElseThrow().inUrl() + ":";
  }

  private static String url(SharedAddress address) {
    return "https://" + address + ":";
  }

  /** Returns the address that all servers share if one of them answers there. */
  private Optional<String> sharedUrl(ReachedHost host, List<ReachedHost> hosts) {
    return Seed.k3sAddress(seed)
        .filter(
            address ->
                !AddressCheck.holders(address, hosts).isEmpty()
                    || AddressRepair.isFine(host, "shared"))
        .map(Kubeconfig::url);
  }
}
