package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Majority;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.K3sLogin;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of kubectl on this machine, beside the seed's files. They name the address that K3s'
 * servers share, or otherwise a single server. Each `up` makes sure that this one answers, and
 * copies its keys, which end after a year.
 */
public record Kubeconfig(SeedIntake intake, Progress progress) implements FleetStep {
  private OwnersFolder seed() {
    return intake.seed();
  }

  /** A plan names only the moves after which the agents restart. */
  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> hosts =
        fleet.usable().stream()
            .filter(host -> fleet.workingServers().isEmpty() || !fleet.hasK3sFailed(host))
            .toList();
    Changes update = Changes.NONE.thenRun(() -> update(hosts));
    Optional<String> current = KubeconfigFile.serverIn(seed());
    if (current.isPresent() && leavesFormerServer(current.get(), hosts, fleet)) {
      return update.describedAs(List.of("point the kubeconfig at another server")).leadingToMore();
    }
    return Seed.k3sAddress(seed())
        .filter(address -> !AddressCheck.holders(address, hosts).isEmpty())
        .filter(address -> current.isPresent() && !current.get().startsWith(url(address)))
        .map(address -> List.of("point the kubeconfig at K3s' address " + address))
        .map(words -> update.describedAs(words).leadingToMore())
        .orElse(update);
  }

  /** Returns whether the agents may know a server that has no line in the inventory any more. */
  private boolean leavesFormerServer(String current, List<ReachedHost> hosts, Fleet fleet) {
    if (Seed.k3sAddress(seed()).isPresent() || fleet.usable(HostRole.AGENT).isEmpty()) {
      return false;
    }
    boolean mayBeMember =
        !fleet.survey().missing().isEmpty()
            || fleet.hosts().stream()
                .anyMatch(host -> host.address().isEmpty() || current.startsWith(url(host)));
    return !mayBeMember && hosts.stream().anyMatch(host -> host.report().k3s().login().isPresent());
  }

  /**
   * Takes the login from a server that answers, and returns that server. The one that the file
   * names already is preferred.
   */
  public Optional<ReachedHost> update(List<ReachedHost> hosts) {
    String current = KubeconfigFile.serverIn(seed()).orElse("");
    Map<ReachedHost, K3sLogin> logins =
        logins(
            hosts.stream()
                .filter(host -> host.address().isPresent() && host.report().k3s().answers())
                .sorted(Comparator.comparing(host -> !current.startsWith(url(host))))
                .toList());
    List<Integer> ports = Majority.ranked(logins.values().stream().map(K3sLogin::port).toList());
    for (Map.Entry<ReachedHost, K3sLogin> server : logins.entrySet()) {
      ReachedHost host = server.getKey();
      K3sLogin login = server.getValue();
      try {
        if (login.port() == ports.get(0)) {
          intake.takeKubeconfig(
              login, sharedUrl(host, hosts).orElseGet(() -> url(host)) + login.port());
          return Optional.of(host);
        }
      } catch (HostFailure | BadInput e) {
        // Another server has this login too.
      }
    }
    return Optional.empty();
  }

  /** Returns the logins of these servers in their order, and names those that are damaged. */
  private Map<ReachedHost, K3sLogin> logins(List<ReachedHost> servers) {
    Map<ReachedHost, K3sLogin> logins = new LinkedHashMap<>();
    for (ReachedHost server : servers) {
      Optional<K3sLogin> login = server.report().k3s().login();
      if (login.isPresent()) {
        logins.put(server, login.get());
      } else if (server.report().k3s().hasKubeconfig()) {
        Remedy remedy =
            server.shell("rc-service k3s restart").after("K3s writes it again when it starts: ");
        progress.warning(
            "%s: /etc/rancher/k3s/k3s.yaml is not as K3s writes it, and is not used"
                .formatted(server.label()),
            remedy);
      }
    }
    return logins;
  }

  private static String url(ReachedHost host) {
    return "https://" + host.address().orElseThrow().inUrl() + ":";
  }

  private static String url(SharedAddress address) {
    return "https://" + address + ":";
  }

  /** Returns the address that all servers share if one of them answers there. */
  private Optional<String> sharedUrl(ReachedHost host, List<ReachedHost> hosts) {
    return Seed.k3sAddress(seed())
        .filter(
            address ->
                !AddressCheck.holders(address, hosts).isEmpty()
                    || AddressRepair.isFine(host, "shared"))
        .map(Kubeconfig::url);
  }
}
