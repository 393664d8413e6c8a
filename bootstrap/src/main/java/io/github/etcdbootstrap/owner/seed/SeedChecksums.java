package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;

/** The checksums of etcd in a seed on the owner's machine. */
public record SeedChecksums(Folder seed) {
  /** Writes a published checksum into `cluster.yml`, for hosts that cannot look it up. */
  public void add(Architecture architecture, Sha256 sum) {
    Content old = seed.read(ClusterSpec.FILE).orElseThrow();
    Content edited =
        new EditedClusterFile(seed.nameOf(ClusterSpec.FILE), old).withSum(architecture, sum);
    seed.replace(ClusterSpec.FILE, edited, Folder.Access.ALL);
  }
}
