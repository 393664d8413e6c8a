package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Restores a cluster: one host starts it again with the command `restore`, and the others join that
 * host as they do after any restore. The next step is derived from what the hosts and the seed
 * show, so the next `up` continues a restore that was interrupted.
 */
public final class Restore {
  private final Folder snapshots;
  private final MembershipHistory records;
  private final SeedIntake intake;
  private final RestoreSteps steps;

  public static Restore of(UpContext hosts, Instant now) {
    UpSeed seed = hosts.seed();
    return new Restore(seed, seed.spec().orElseThrow(), hosts.view(), now);
  }

  Restore(UpSeed seed, ClusterSpec spec, Progress view, Instant now) {
    this.snapshots = seed.snapshots().folder();
    this.records = seed.history();
    this.intake = seed.intake();
    this.steps = new RestoreSteps(seed.snapshots(), spec, view, now);
  }

  /** Saves the restore that the owner has confirmed, and the birth that it replaces. */
  public void confirm(SeedChanges.Data data) {
    new PendingRestore(
            records.token(), data.from(), data.own(), "", Stage.CONFIRMED, data.unlisted())
        .write(snapshots);
  }

  private Optional<PendingRestore> confirmed() {
    return PendingRestore.read(snapshots).filter(pending -> pending.stage() == Stage.CONFIRMED);
  }

  /** The confirmed restore, as long as no host has started the cluster from it. */
  private Optional<PendingRestore> notStarted() {
    return confirmed().filter(pending -> !pending.hasStarted(records));
  }

  /**
   * The hosts after a restore.
   *
   * @param failed the result of the host that was to start the cluster, if that failed; then
   *     nothing has changed
   */
  public record Restored(List<ReachedHost> hosts, List<HostResult> failed) {}

  /**
   * Continues until one host runs the restored data. Does nothing if no restore was confirmed.
   *
   * @param copyFiles copies to each host its files, and returns the hosts where that failed
   */
  public Restored run(List<ReachedHost> hosts, Supplier<List<HostResult>> copyFiles) {
    Optional<PendingRestore> pending = notStarted();
    if (hosts.isEmpty() || pending.isEmpty()) {
      return new Restored(hosts, List.of());
    }
    Optional<Problem> failure =
        copyFiles.get().stream().flatMap(end -> end.failure().stream()).findFirst();
    if (failure.isPresent()) {
      throw new HostFailure(failure.get());
    }
    try {
      HostResult result = steps.restoreOn(pending.get(), hosts);
      List<ReachedHost> current = HostTasks.map(hosts, ReachedHost::again);
      records.restoredBirth(current).ifPresent(intake::takeBirth);
      if (notStarted().isEmpty()) {
        return new Restored(current, List.of());
      } else if (result.succeeded()) {
        // Otherwise the next step would lead the others back to the cluster that was replaced.
        throw new HostFailure(
            result
                .host()
                .problem(
                    "its restore ended without an error, but the Pis do not report one founding record (birth.yml) for the"
                        + " restored cluster, so the others cannot join it",
                    Remedy.of(
                        "check `%s` for the state of this Pi, then run the same command again",
                        Remedies.STATUS)));
      }
      return new Restored(current, List.of(result));
    } catch (SshException e) {
      throw new HostFailure(
          e.problem().cause(),
          e.problem().remedy().then("; then run it again: it continues from here"));
    }
  }

  /** Returns where the data of a confirmed restore came from, once a host runs with it. */
  Optional<String> startedFrom() {
    return confirmed().filter(pending -> pending.hasStarted(records)).map(PendingRestore::from);
  }

  /** Returns whether the other hosts have to join a restored cluster, as the owner has agreed. */
  public boolean isToBeJoined() {
    return startedFrom().isPresent();
  }
}
