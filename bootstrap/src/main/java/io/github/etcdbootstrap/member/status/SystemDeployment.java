package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.text.ProtoMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A deployment that comes with K3s, wants pods, and has none that is available.
 *
 * @param since the time since which it has had none
 * @param selector the labels of its pods, as kubectl takes them
 */
record SystemDeployment(String name, Instant since, String selector) {
  static final String KEYS = "/registry/deployments/kube-system/";

  /** K3s' deployments, and their names for `--disable`. */
  private static final Map<String, String> COMPONENTS =
      Map.of(
          "coredns",
          "coredns",
          "local-path-provisioner",
          "local-storage",
          "metrics-server",
          "metrics-server",
          "traefik",
          "traefik");

  /** Reads a deployment as Kubernetes stores it; empty if it is the owner's, or lacks nothing. */
  static Optional<SystemDeployment> readIfWithoutPods(byte[] stored) {
    return ProtoMessage.ofKubernetes(stored).flatMap(SystemDeployment::of);
  }

  private static Optional<SystemDeployment> of(ProtoMessage deployment) {
    ProtoMessage metadata = deployment.message(1);
    ProtoMessage spec = deployment.message(2);
    ProtoMessage status = deployment.message(3);
    long wanted = spec.number(1);
    long available = status.number(4);
    if (!COMPONENTS.containsKey(metadata.text(1)) || wanted == 0 || available > 0) {
      return Optional.empty();
    }
    String selector =
        spec.message(2).map(1).entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .sorted()
            .collect(Collectors.joining(","));
    return Optional.of(new SystemDeployment(metadata.text(1), since(metadata, status), selector));
  }

  /**
   * CoreDNS stays `Available` without a pod, since it wants one and allows one to be unavailable.
   * The last change of its status counts then, which is among the managed fields.
   */
  private static Instant since(ProtoMessage metadata, ProtoMessage status) {
    Optional<Long> unavailable =
        status.messages(6).stream()
            .filter(
                condition ->
                    condition.text(1).equals("Available") && condition.text(2).equals("False"))
            .map(condition -> condition.message(7).number(1))
            .findFirst();
    long created = metadata.message(8).number(1);
    long changed =
        metadata.messages(17).stream()
            .filter(fields -> fields.text(8).equals("status"))
            .map(fields -> fields.message(4).number(1))
            .reduce(created, Math::max);
    return Instant.ofEpochSecond(unavailable.orElse(changed));
  }

  /** Returns true if these options turn it off. A deployment of that name is then the owner's. */
  boolean isDisabledBy(List<K3sOption> options) {
    return options.contains(K3sOption.disabling(COMPONENTS.get(name)));
  }
}
