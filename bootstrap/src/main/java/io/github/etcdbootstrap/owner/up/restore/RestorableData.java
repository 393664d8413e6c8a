package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The verdict on the data to restore: whether the cluster can start from it.
 *
 * @param refusal the reason if the cluster cannot start from it
 * @param changes what the seed has to say for it
 * @param notes what the owner should know about these changes
 */
record RestorableData(Optional<Refusal> refusal, SeedChanges changes, List<String> notes) {
  /**
   * Checks whether the version and size of the data fit. A newer etcd is installed for it if no
   * data can be lost.
   *
   * @param spec the cluster as it will be
   */
  static RestorableData of(
      RestoreChoice.Source from,
      UpSeed seed,
      ClusterSpec spec,
      List<ReachedHost> hosts,
      SeedChanges before) {
    SeedChanges changes = before;
    List<String> notes = new ArrayList<>();
    Optional<DatabaseState> state = from.database().map(ImportedDatabase::state);
    Optional<EtcdVersion> newer =
        state
            .flatMap(DatabaseState::version)
            .filter(spec.version()::isOfEarlierMinor)
            .map(PinnedReleases.load()::newestOf);
    if (newer.isPresent()) {
      String cause =
          "%s was written by etcd %s, which etcd %s cannot read"
              .formatted(SafeText.text(from.from()), newer.get().series(), spec.version());
      Optional<Remedy> remedy = remedy(from, newer.get(), hosts);
      if (remedy.isPresent()) {
        return new RestorableData(Optional.of(Refusal.stands(cause, remedy.get())), changes, notes);
      }
      changes = changes.withVersion(newer.get());
      notes.add("%s, so %s gets etcd %s".formatted(cause, spec.cluster(), newer.get()));
    }
    long quota = TemplateLint.quota(seed.folder().asSeed(), spec);
    if (seed.spec().isEmpty() && state.filter(s -> !s.size().fits(quota)).isPresent()) {
      // There is no cluster.yml yet that the owner could edit.
      long gigabytes = state.get().neededGigabytes();
      notes.add(
          "%s is larger than a new cluster accepts, so %s gets a quota of %d GB"
              .formatted(SafeText.text(from.from()), spec.cluster(), gigabytes));
      return new RestorableData(Optional.empty(), changes.withQuota(gigabytes), notes);
    }
    Optional<Refusal> refusal =
        state
            .flatMap(s -> s.obstacle(from.from(), newer.orElse(spec.version()), quota))
            .map(problem -> Refusal.stands(problem.cause(), problem.remedy()));
    return new RestorableData(refusal, changes, notes);
  }

  /** Returns what the owner has to do before a newer etcd can be used; empty if nothing. */
  private static Optional<Remedy> remedy(
      RestoreChoice.Source from, EtcdVersion newer, List<ReachedHost> hosts) {
    if (!MinorStep.isKnown(newer)) {
      return Optional.of(Remedy.of("use a newer etcd-bootstrap that knows this etcd version"));
    }
    // If the restore fails, the existing data has to continue with the etcd that it has.
    if (hosts.stream().noneMatch(RestoreChoice::hasData)) {
      return Optional.empty();
    }
    return Optional.of(
        Remedy.of(
            "upgrade all members with the same command: %s",
            RestoreJob.of(from.from()).asRemedy().with("--etcd " + newer)));
  }
}
