package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The releases of etcd for hosts that lack them. Each one is downloaded once for all hosts with the
 * same processor.
 *
 * @param loaded the releases that were already read, by file name
 */
public record EtcdDownloads(Source source, Map<String, NodeFile> loaded) {
  private static final Pattern NAME = Pattern.compile("etcd-v(.+)-linux-.+\\.tar\\.gz");

  /** The place from which the tarballs come. */
  public interface Source {
    Content tarball(String name, ClusterSpec spec, Architecture architecture);

    /** Fails unless the tarball can be had, and is intact. It changes no setting. */
    default void require(String name, ClusterSpec spec, Architecture architecture) {
      tarball(name, spec, architecture);
    }
  }

  public EtcdDownloads(Source source) {
    this(source, new HashMap<>());
  }

  /**
   * Returns the version of etcd whose releases the owner has put into a new seed for all of these
   * hosts. Of several versions it prefers the recommended one, then the newest.
   */
  public static Optional<EtcdVersion> versionInSeed(OwnersFolder seed, List<ReachedHost> hosts) {
    List<String> names = seed.names();
    List<EtcdVersion> available =
        names.stream()
            .map(NAME::matcher)
            .filter(Matcher::matches)
            .flatMap(name -> EtcdVersion.read(name.group(1)).stream())
            .filter(MinorStep::isKnown)
            .filter(
                version ->
                    hosts.stream()
                        .flatMap(host -> host.identity().architecture().stream())
                        .allMatch(a -> names.contains(Release.nameOf(version, a) + ".tar.gz")))
            .toList();
    EtcdVersion recommended = PinnedReleases.load().recommended();
    return available.contains(recommended)
        ? Optional.of(recommended)
        : available.stream().max(Comparator.naturalOrder());
  }

  /**
   * Loads the releases that these hosts lack and whose checksums are only inferred. That may add
   * the published checksum to cluster.yml, so it is done before any host gets this file.
   */
  public void loadInferred(List<ReachedHost> hosts, ClusterSpec spec) {
    PinnedReleases pinned = PinnedReleases.load();
    for (ReachedHost host : hosts) {
      if (host.identity().architecture().stream()
          .anyMatch(a -> pinned.isInferred(spec.version(), a))) {
        of(host, spec);
      }
    }
  }

  /** Fails unless each of these hosts has this version, or can get it. */
  public void require(List<ReachedHost> hosts, ClusterSpec spec) {
    hosts.stream()
        .filter(host -> !host.report().hasRelease(spec.version()))
        .flatMap(host -> host.identity().architecture().stream())
        .distinct()
        .forEach(
            architecture ->
                source.require(
                    Release.nameOf(spec.version(), architecture) + ".tar.gz", spec, architecture));
  }

  /** Returns the release for a host; empty if the host has installed it. */
  public Optional<NodeFile> of(ReachedHost host, ClusterSpec spec) {
    if (host.report().hasRelease(spec.version())) {
      return Optional.empty();
    }
    return load(host, spec);
  }

  /**
   * Returns the release for a host that has found its installed one damaged, and has failed for
   * lack of the tarball.
   */
  public synchronized Optional<NodeFile> forRepair(HostResult failed, ClusterSpec spec) {
    ReachedHost host = failed.host();
    boolean lacksTarball = !failed.text(Message.Kind.NO_RELEASE).isEmpty();
    return host.report().hasRelease(spec.version()) && lacksTarball
        ? load(host, spec)
        : Optional.empty();
  }

  private Optional<NodeFile> load(ReachedHost host, ClusterSpec spec) {
    return host.identity()
        .architecture()
        .map(
            architecture ->
                loaded.computeIfAbsent(
                    Release.nameOf(spec.version(), architecture) + ".tar.gz",
                    name -> HostFiles.secret(name, source.tarball(name, spec, architecture))));
  }
}
