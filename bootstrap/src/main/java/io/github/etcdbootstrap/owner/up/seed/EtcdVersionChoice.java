package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.VersionChoice;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.Optional;

/**
 * The choice of the cluster's etcd: the owner types a version or writes it into the inventory.
 *
 * @param typed the version that the owner has typed; empty if the inventory decides
 */
public record EtcdVersionChoice(UpSeed seed, Optional<EtcdVersion> typed) {
  /** Returns the way from the versions that these hosts run to the wanted one. */
  public UpgradePath path(List<ReachedHost> hosts, SeedChanges before) {
    Optional<VersionChoice> wanted = wanted(before);
    return new UpgradePath(
        wanted.isEmpty() ? List.of() : running(hosts),
        wanted.map(VersionChoice::version).orElse(EtcdVersion.DEFAULT),
        PinnedReleases.load()::newestOf);
  }

  /**
   * Lets the inventory name the version of the next step until all members have it, so that no host
   * skips one.
   */
  public SeedChanges changesFor(UpgradePath path, SeedChanges before) {
    Optional<VersionChoice> wanted = wanted(before);
    Optional<VersionChoice> step =
        path.steps().stream().findFirst().map(version -> choice(version, before));
    return before.withVersions(wanted, step.or(() -> before.version().flatMap(any -> wanted)));
  }

  private VersionChoice choice(EtcdVersion step, SeedChanges changes) {
    return wanted(changes)
        .filter(goal -> goal.version().equals(step))
        .orElse(new VersionChoice(step));
  }

  /** Returns the inventory as it will be at each step; none without a seed. */
  public List<ClusterSpec> inventoriesAlong(UpgradePath path, SeedChanges changes) {
    Optional<Content> text = seed.folder().read(ClusterSpec.FILE);
    if (text.isEmpty()) {
      return List.of();
    }
    String file = seed.inventoryFile();
    return path.steps().stream()
        .map(step -> ClusterFile.read(file, choice(step, changes).applyTo(file, text.get())))
        .toList();
  }

  /** Returns the version in the inventory, unless the owner has typed another one. */
  private Optional<VersionChoice> wanted(SeedChanges before) {
    return before
        .wanted()
        .or(
            () ->
                seed.spec()
                    .filter(ClusterSpec::versionNamed)
                    .filter(there -> typed.orElse(there.version()).equals(there.version()))
                    .map(there -> new VersionChoice(there.version(), there.sums())))
        .or(() -> typed.map(VersionChoice::new));
  }

  /** Returns the running versions. If no etcd answers, the one in the inventory is assumed. */
  private List<EtcdVersion> running(List<ReachedHost> hosts) {
    String birth = seed.restoredBirth(hosts).map(Birth::token).orElseGet(seed.history()::token);
    List<EtcdVersion> running =
        hosts.stream()
            // A host that was off during a restore still runs the old cluster, and joins later.
            .filter(h -> h.report().tokens().isEmpty() || h.report().tokens().contains(birth))
            .flatMap(host -> host.report().etcd().version().stream())
            .toList();
    return running.isEmpty() && hosts.stream().anyMatch(host -> host.report().hasData())
        ? seed.spec().stream().map(ClusterSpec::version).toList()
        : running;
  }

  /** Writes the version into the inventory of an existing cluster, if it is to change. */
  Content in(Content inventory, SeedChanges changes) {
    return changes
        .version()
        .or(() -> typed.flatMap(any -> wanted(changes)))
        .map(version -> version.applyTo(seed.inventoryFile(), inventory))
        .orElse(inventory);
  }

  /** Writes the version into the inventory of a new cluster with these hosts. */
  Content inNew(Content inventory, List<ReachedHost> hosts) {
    EtcdVersion version =
        typed
            .or(() -> EtcdDownloads.versionInSeed(seed.folder(), hosts))
            .orElseGet(PinnedReleases.load()::recommended);
    return new VersionChoice(version).applyTo(seed.inventoryFile(), inventory);
  }

  /** Says which etcd a new cluster gets; empty if the owner has chosen it. */
  public Optional<Remedy> note(ClusterSpec made, SeedChanges changes) {
    boolean recommended = made.version().equals(PinnedReleases.load().recommended());
    return Optional.of(
            Remedy.of(
                "etcd: %s%s.\n  To use another one: %s",
                made.version(),
                recommended ? ", the recommended release" : "",
                Remedy.owners("up --etcd VERSION")))
        .filter(any -> typed.isEmpty() && changes.version().isEmpty());
  }
}
