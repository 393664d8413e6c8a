package io.github.etcdbootstrap.core.model;

import java.net.URI;
import java.util.List;

/**
 * A release of etcd. The checksum decides whether a tarball is the right one, so it does not matter
 * where it comes from.
 *
 * @param sum the checksum of the tarball
 * @param origin where that checksum comes from
 * @param sources the URIs of the tarball, in the order in which they are tried
 */
public record Release(
    EtcdVersion version,
    Architecture architecture,
    Sha256 sum,
    SumOrigin origin,
    List<URI> sources) {
  /** The programs that are installed from a release. */
  public static final List<String> PROGRAMS = List.of("etcd", "etcdctl", "etcdutl");

  /** Where the checksum of a tarball comes from. */
  public enum SumOrigin {
    CLUSTER_FILE,
    /** The table in this program. */
    PINNED,
    /** A line of that table that no source confirms. The published checksum overrides it. */
    INFERRED
  }

  public Release {
    sources = List.copyOf(sources);
  }

  /** Creates a release with a pinned checksum. */
  public Release(EtcdVersion version, Architecture architecture, Sha256 sum, List<URI> sources) {
    this(version, architecture, sum, SumOrigin.PINNED, sources);
  }

  public boolean isSumInferred() {
    return origin == SumOrigin.INFERRED;
  }

  /** Returns the tarball's name without `.tar.gz`, which is also the name of the folder in it. */
  public String name() {
    return nameOf(version, architecture);
  }

  public String tarball() {
    return name() + ".tar.gz";
  }

  public static String nameOf(EtcdVersion version, Architecture architecture) {
    return "etcd-v" + version + "-linux-" + architecture;
  }
}
