package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import java.util.Locale;

/**
 * Pis whose card was replaced, so that K3s knows them by the old one. Before K3s starts there
 * again, brings back the volumes that were lost with the old card, and makes K3s accept the new
 * one.
 */
public record NewCards(UpContext context, Fleet fleet) {
  /** K3s creates this file when it starts on a card for the first time. */
  private static final HostPath PASSWORD = HostPath.of("/etc/rancher/node/password");

  /**
   * Admits the new card of a host.
   *
   * @throws HostFailure if K3s must not start there yet
   */
  public void admit(ReachedHost host) {
    if (fleet.nodes().all().isEmpty() || host.has(PASSWORD)) {
      return;
    }
    // A stolen Pi is no longer listed, but its volumes are.
    K3sNode node =
        fleet.nodes().node(host).orElse(K3sNode.named(host.name().toLowerCase(Locale.ROOT)));
    new LostVolumes(
            context.seed(), context.members(), context.view(), context.clock(), fleet.usable())
        .restore(host, node, fleet.stored().volumes());
    if (!node.hiddenOptions().isEmpty()) {
      context
          .view()
          .say(
              Remedy.of(
                  """
                  warning: %s: the secret in K3s' option %s was lost with the old card.
                    To set it again, write it into %s there, then run:
                    %s\
                  """,
                  host.label(),
                  Enumeration.and(node.hiddenOptions()),
                  ServerSettings.CONFIG,
                  host.shell("rc-service k3s restart")));
    }
    host.requireSuccess(
        fleet.usable().get(0).etcdctl("del", node.passwordKey()),
        "K3s still expects its old card",
        "run the same command again");
  }
}
