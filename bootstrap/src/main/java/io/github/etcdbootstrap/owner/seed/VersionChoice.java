package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.release.PublishedSums;
import java.util.Map;

/**
 * The version of etcd that the owner has chosen for a cluster.
 *
 * @param sums the tarballs' checksums, if the owner has given them
 */
public record VersionChoice(EtcdVersion version, Map<Architecture, Sha256> sums) {
  public VersionChoice {
    sums = Map.copyOf(sums);
  }

  public VersionChoice(EtcdVersion version) {
    this(version, Map.of());
  }

  /**
   * Writes the version into an inventory. The checksums of a release that this program does not
   * know are downloaded.
   *
   * @param file the inventory's name, for messages
   */
  public Content applyTo(String file, Content inventory) {
    return new EditedClusterFile(file, inventory).with(version, sums.isEmpty() ? toWrite() : sums);
  }

  private Map<Architecture, Sha256> toWrite() {
    PinnedReleases pinned = PinnedReleases.load();
    return pinned.knows(version)
        ? pinned.toWrite(version)
        : new PublishedSums(System.getenv()).of(version);
  }
}
