package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.status.Vitals;
import java.util.List;
import java.util.Optional;

/** The files that only `up` puts on a Pi. The owner's program knows them. */
@FunctionalInterface
public interface SentFiles {
  SentFiles NONE = (spec, vitals, node, nodes) -> List.of();

  /**
   * Returns the files for the Pi that has sent these vitals.
   *
   * @param node its node, if K3s is installed there
   */
  List<NodeFile> to(ClusterSpec spec, Vitals vitals, Optional<K3sNode> node, List<K3sNode> nodes);
}
