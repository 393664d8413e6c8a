package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The copy of a seed on this machine or on a host.
 *
 * @param place the folder or host, for messages
 * @param revision the revision that was recorded there last
 * @param files the inventory, the template, and the certificates with their keys, by file name
 */
record SeedCopy(String place, SeedRevision revision, Map<String, Content> files) {
  SeedCopy {
    files = Map.copyOf(files);
  }

  /** Returns false if the inventory is missing, as in a copy that was only partly written. */
  boolean isWhole() {
    return files.containsKey(ClusterSpec.FILE);
  }

  ClusterSpec spec() {
    return ClusterFile.read(place + ": " + ClusterSpec.FILE, files.get(ClusterSpec.FILE));
  }

  /** Returns true if a file that all hosts have in common was changed by hand. */
  boolean isChanged() {
    return !revision.matches(files);
  }

  /**
   * Returns true if the copies only differ in which members they list. Members with the same name
   * or address must be equal. Other settings, such as the address for alerts, may be missing in
   * this copy.
   */
  boolean differsInMembersAlone(SeedCopy other) {
    ClusterSpec spec = spec();
    ClusterSpec theirs = other.spec();
    return spec.with(List.of()).equals(theirs.with(List.of()))
        && spec.members().stream()
            .allMatch(
                member ->
                    theirs.members().stream().filter(member::clashesWith).allMatch(member::equals))
        && Stream.of(Seed.TEMPLATE, CertificateFiles.CA)
            .allMatch(name -> Objects.equals(files.get(name), other.files.get(name)))
        && SeedRevision.SETTINGS.stream()
            .filter(files::containsKey)
            .allMatch(name -> files.get(name).equals(other.files.get(name)));
  }
}
