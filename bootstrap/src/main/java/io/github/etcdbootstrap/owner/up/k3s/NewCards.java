package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ListedVolumes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Pis whose card was replaced, so that K3s knows them by the old one. Before K3s starts there
 * again, brings back the volumes that were lost with the old card, and makes K3s accept the new
 * one.
 */
public record NewCards(K3sNodes nodes, LostVolumes volumes, Progress view) {
  /** K3s creates this file when it starts on a card for the first time. */
  private static final HostPath PASSWORD = HostPath.of("/etc/rancher/node/password");

  /** Admits the new cards of servers, and returns those where K3s must not start yet. */
  List<HostResult> admit(List<ReachedHost> servers) {
    List<HostResult> refused = new ArrayList<>();
    for (ReachedHost host : servers) {
      try {
        // A stolen Pi is no longer listed, but its volumes are.
        K3sNode unlisted = K3sNode.named(host.name().toLowerCase(Locale.ROOT));
        if (!nodes.all().isEmpty()) {
          new NewCards(nodes, volumes.asking(servers), view)
              .admit(host, nodes.server(host).orElse(unlisted), host);
        }
      } catch (HostFailure e) {
        refused.add(HostResult.failed(host, e.problem()));
      }
    }
    return refused;
  }

  /**
   * Admits the new card of a host.
   *
   * @param member a member of the cluster, in which K3s lists its nodes and volumes
   * @throws HostFailure if K3s must not start there yet
   */
  public void admit(ReachedHost host, K3sNode node, ReachedHost member) {
    if (host.has(PASSWORD)) {
      return;
    }
    volumes.restore(host, node, ListedVolumes.of(member));
    if (!node.hiddenOptions().isEmpty()) {
      view.say(
          """
          warning: %s: the secret in K3s' option %s was lost with the old card.
            To set it again, write it into %s there, then run:
            %s rc-service k3s restart\
          """
              .formatted(
                  host.label(),
                  Enumeration.and(node.hiddenOptions()),
                  ServerSettings.CONFIG,
                  host.remote().rootCommand()));
    }
    host.requireSuccess(
        member.etcdctl("del", node.passwordKey()),
        "K3s still expects its old card",
        "run the same command again");
  }
}
