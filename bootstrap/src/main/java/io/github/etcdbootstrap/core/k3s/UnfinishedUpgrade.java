package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An upgrade of K3s that was interrupted, so that some servers still run an older version.
 *
 * @param behind the servers that it has not reached
 */
public record UnfinishedUpgrade(K3sVersion version, List<K3sNode> behind) {
  /** Compares the versions of all servers among these nodes. */
  public static Optional<UnfinishedUpgrade> of(List<K3sNode> nodes) {
    List<K3sNode> servers =
        nodes.stream().filter(node -> node.isServer() && node.version().isPresent()).toList();
    return servers.stream()
        .map(server -> server.version().orElseThrow())
        .max(Comparator.naturalOrder())
        .map(
            newest ->
                new UnfinishedUpgrade(
                    newest,
                    servers.stream()
                        .filter(server -> server.version().orElseThrow().isOlderThan(newest))
                        .toList()))
        .filter(upgrade -> !upgrade.behind.isEmpty());
  }

  /**
   * Says which server runs what, and how to continue.
   *
   * @param up the command `up`
   */
  public Remedy words() {
    return Remedy.of(
        "K3s: %s. To continue the upgrade:\n  %s",
        versions(), Remedies.UP.with("--k3s --k3s-version " + version));
  }

  /** Says which server runs what. */
  public String versions() {
    return behind.stream()
        .map(server -> server.name() + " runs " + server.version().orElseThrow())
        .collect(Collectors.joining(", ", "", ", the others " + version));
  }
}
