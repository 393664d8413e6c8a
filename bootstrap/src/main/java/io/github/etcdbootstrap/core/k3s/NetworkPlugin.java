package io.github.etcdbootstrap.core.k3s;

import java.util.List;

/** The plugin, such as Cilium, that an owner installs in place of flannel once K3s runs. */
public final class NetworkPlugin {
  /** Takes the names of the nodes. */
  public static final String MISSING =
      "flannel is off, and no network plugin runs on %s, so pods cannot start there";

  public static final String REMEDY =
      "install your network plugin. If you have, wait for its pods: kubectl get pods -A -o wide";

  private NetworkPlugin() {}

  /** Returns the nodes that lack nothing else. With flannel on, such a node is simply not ready. */
  public static List<K3sNode> missingOn(List<K3sNode> nodes) {
    if (nodes.stream().noneMatch(NetworkPlugin::turnsFlannelOff)) {
      return List.of();
    }
    return nodes.stream().filter(node -> node.readiness() == K3sNode.Readiness.NO_NETWORK).toList();
  }

  private static boolean turnsFlannelOff(K3sNode node) {
    return node.isServer()
        && ServerOptions.value(node.options(), "flannel-backend").orElse("").equals("none");
  }
}
