package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.List;
import java.util.Optional;

/**
 * Saves the address that K3s' servers share from now on, so that later runs repair it.
 *
 * @param typed the address; an empty text takes it off
 */
public record SaveK3sAddress(UpSeed seed, Optional<Content> typed) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    Optional<SharedAddress> wanted = seed.k3sAddress(typed);
    String words =
        wanted
            .map("save %s as K3s' address"::formatted)
            .orElse("delete K3s' address from the seed");
    if (wanted.equals(seed.k3sAddress())) {
      return Changes.NONE;
    }
    return Changes.here(words, () -> wanted.ifPresent(any -> requireKeepalived(fleet)))
        .thenRun(() -> seed.saveK3sAddress(typed.orElseThrow()));
  }

  /** Without the package, each later run would fail at the saved address. */
  private static void requireKeepalived(Fleet fleet) {
    List<ReachedHost> servers =
        fleet.hosts().stream().filter(host -> host.report().k3s().runsServer()).toList();
    if (!servers.isEmpty()) {
      HostTasks.firstSuccess(
          servers,
          host -> {
            ShareK3sAddress.installKeepalived(host);
            return host;
          });
    }
  }
}
