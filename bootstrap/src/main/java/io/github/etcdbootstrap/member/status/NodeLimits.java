package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.text.ProtoMessage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What keeps pods away from a node that may well be ready.
 *
 * @param isCordonedByUp true if `up` has cordoned it, rather than its owner
 * @param pressures the conditions, such as `DiskPressure`, under which kubelet evicts pods
 */
record NodeLimits(String node, boolean isCordoned, boolean isCordonedByUp, List<String> pressures) {
  /** The annotation that the script `node` sets. */
  private static final String MARK = "etcd-bootstrap/closed";

  private static final Set<String> PRESSURES =
      Set.of("DiskPressure", "MemoryPressure", "PIDPressure", "NetworkUnavailable");

  /** Reads a node as Kubernetes stores it. */
  static Optional<NodeLimits> read(byte[] stored) {
    return ProtoMessage.ofKubernetes(stored).map(NodeLimits::of);
  }

  private static NodeLimits of(ProtoMessage node) {
    ProtoMessage metadata = node.message(1);
    boolean isUnschedulable = node.message(2).number(4) != 0;
    return new NodeLimits(
        metadata.text(1),
        isUnschedulable,
        isUnschedulable && metadata.map(12).containsKey(MARK),
        node.message(3).messages(4).stream()
            .filter(condition -> condition.text(2).equals("True"))
            .map(condition -> condition.text(1))
            .filter(PRESSURES::contains)
            .toList());
  }
}
