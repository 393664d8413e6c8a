package io.github.etcdbootstrap.core.k3s;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Says what a change of K3s' options does beyond the restart of the servers. */
public final class OptionEffects {
  /** The objects that K3s deletes with each component (manifests/ and pkg/deploy there). */
  private static final Map<String, String> DELETED =
      Map.of(
          "traefik",
          "Traefik and its CRDs, which can take your IngressRoutes and Middlewares along",
          "servicelb",
          "the pods by which services of the type LoadBalancer are reached",
          "coredns",
          "the DNS server by which pods find services",
          "local-storage",
          "the storage class local-path and its provisioner; the files of volumes stay",
          "metrics-server",
          "the metrics for `kubectl top` and for autoscaling",
          "runtimes",
          "K3s' RuntimeClasses");

  /** The options that an agent fetches from a server when it starts (pkg/agent/config there). */
  private static final String FOR_AGENTS =
      "disable-(kube-proxy|network-policy|cloud-controller)|egress-selector-mode|embedded-registry"
          + "|flannel-(ipv6-masq|external-ip)|supervisor-metrics|system-default-registry";

  private OptionEffects() {}

  /** Returns the lines to read before these options are added and removed. */
  public static List<String> of(List<K3sOption> added, List<K3sOption> removed) {
    List<String> lines = new ArrayList<>();
    for (K3sOption option : added) {
      if (option.name().equals("disable")) {
        String own = "all that the manifest of this name has deployed, and its file";
        lines.add(
            "%s deletes %s."
                .formatted(option, DELETED.getOrDefault(option.value().orElse(""), own)));
      }
    }
    if (!lines.isEmpty()) {
      lines.add("Going back to the old options does not bring back what was deleted.");
    }
    List<K3sOption> changed = Stream.concat(added.stream(), removed.stream()).toList();
    if (removed.stream().anyMatch(K3sOption::isLabel)
        || changed.stream().anyMatch(option -> option.name().equals("node-taint"))) {
      lines.add("K3s removes no label from a node and changes no taint: do that with kubectl.");
    }
    if (changed.stream().anyMatch(option -> option.name().matches(FOR_AGENTS))) {
      lines.add("Agents follow this change only at their next restart.");
    }
    return lines;
  }
}
