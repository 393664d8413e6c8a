package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finishes a restore once `up` has run on all hosts: saves a snapshot of the restored cluster on
 * this machine, and tells the owner what is left to do.
 */
public record RestoreFinisher(UpSeed seed, ClusterSpec spec, Progress view) {
  public static RestoreFinisher of(UpContext hosts) {
    UpSeed seed = hosts.seed();
    return new RestoreFinisher(seed, seed.spec().orElseThrow(), hosts.view());
  }

  private Folder snapshots() {
    return seed.snapshots().folder();
  }

  private Optional<PendingRestore> pending() {
    return PendingRestore.read(snapshots());
  }

  /**
   * Returns true if the restored data belongs to K3s, but hosts with new cards do not have its
   * settings yet.
   */
  public static boolean isForK3s(UpSeed seed, List<ReachedHost> hosts) {
    return PendingRestore.read(seed.snapshots().folder()).isPresent()
        && hosts.stream().anyMatch(host -> !host.report().k3s().hasToken())
        && isOfK3s(hosts.get(0))
        && hasToken(seed, hosts);
  }

  private static boolean isOfK3s(ReachedHost host) {
    return !host.keys(SavedTokens.ENCRYPTED).isEmpty();
  }

  /** Returns true if the K3s token is on a host or beside the snapshots. */
  private static boolean hasToken(UpSeed seed, List<ReachedHost> hosts) {
    return hosts.stream().anyMatch(host -> host.report().k3s().hasToken())
        || seed.snapshots().token(hosts.get(0).keys(SavedTokens.ENCRYPTED)).isPresent();
  }

  /**
   * Prints the result. The saved restore is kept until {@link #forget}, or until it succeeds.
   *
   * @param missing members that were not reached
   * @param snapshot whether to save a snapshot on this machine
   */
  public void tell(
      List<HostResult> ended, List<HostSurvey.Missing> missing, boolean snapshot, Instant now) {
    List<ReachedHost> succeeded =
        ended.stream().filter(HostResult::succeeded).map(HostResult::host).toList();

    Optional<PendingRestore> pending = pending().filter(any -> !ended.isEmpty());
    boolean allSucceeded = succeeded.size() == ended.size();
    if (pending.isEmpty()) {
      UpOutcome outcome = new UpOutcome(missing, spec.members(), ended, seed.place());
      if (succeeded.isEmpty() && !ended.isEmpty() && !outcome.areTooManyOff()) {
        List<ReachedHost> hosts = ended.stream().map(HostResult::host).distinct().toList();
        Quorum quorum = UnlistedMember.quorumWithInventory(outcome.unlisted(), spec.members());
        new LostClusterAdvice(seed, now).tell(hosts, quorum, view);
      }
    } else if (!pending.get().hasStarted(seed.history())) {
      tellNotRestored(pending.get(), !succeeded.isEmpty());
    } else if (allSucceeded && pending.get().stage() == Stage.CONFIRMED) {
      done(pending.get(), succeeded, missing);
      if (snapshot) {
        takeSnapshot(succeeded.get(0), now);
      }
      pending.get().at(Stage.RESTORED).write(snapshots());
      PendingRestore.removeData(snapshots());
    }
  }

  /**
   * Forgets a restore that has succeeded on all hosts.
   *
   * @param missing members that were not reached, and may come back with the old data
   */
  public void forget(List<HostResult> ended, List<HostSurvey.Missing> missing) {
    if (missing.isEmpty()
        && !ended.isEmpty()
        && ended.stream().allMatch(HostResult::succeeded)
        && pending()
            .filter(restore -> restore.stage() == Stage.RESTORED)
            .filter(restore -> restore.hasStarted(seed.history()))
            .isPresent()) {
      PendingRestore.remove(snapshots());
    }
  }

  /** Handles a restore that failed on the host that was to start the cluster. */
  private void tellNotRestored(PendingRestore pending, boolean runs) {
    if (runs) {
      PendingRestore.remove(snapshots());
      view.say(notRestored(spec, pending));
    } else {
      view.say(
          "%s is not restored yet: the next `up` continues. To cancel the restore: %s"
              .formatted(pending.from(), PendingRestore.cancelCommand(snapshots())));
    }
  }

  /** The message when the old cluster continues in place of the requested restore. */
  static Remedy notRestored(ClusterSpec spec, PendingRestore pending) {
    return Remedy.of(
        "Nothing was restored: %s runs as before. To restore it after all: %s",
        spec.cluster(), pending.job().asRemedy());
  }

  private void done(
      PendingRestore pending, List<ReachedHost> hosts, List<HostSurvey.Missing> missing) {
    if (isOfK3s(hosts.get(0)) && !hasToken(seed, hosts)) {
      view.say(
          Remedy.of(
              "K3s needs the token of this data, which was not found. Write it into %s, then run: %s",
              seed.folder().nameOf(Seed.K3S_TOKEN), Remedies.UP.with("--k3s")));
    }

    if (!pending.kept().isEmpty()) {
      view.say(
          Remedy.of(
              "The data from before the restore was kept. To go back to it:\n  %s",
              RestoreJob.of(pending.kept()).asRemedy()));
    }
    if (!missing.isEmpty()) {
      view.say(missingMembers(missing));
    }
    if (!pending.unlisted().isEmpty()) {
      view.say(
          Remedy.of(
              "The old data is still on %s, which cluster.yml lacks, and old members that start together may be the old cluster again.\n  Erase each such card, or switch on one Pi at a time and add it again: %s",
              Enumeration.and(pending.unlisted()), Remedies.UP.with("root@ADDRESS")));
    }
  }

  /** Says what to do about missing members. Several may be a majority of the old cluster. */
  private Remedy missingMembers(List<HostSurvey.Missing> missing) {
    String names =
        missing.stream()
            .map(host -> host.destination().label())
            .collect(Collectors.joining(" and "));
    String advice =
        missing.size() > 1
            ? " still have the old data, and if they start together they may be the old cluster again."
                + " So switch on one at a time, and run this after each: "
            : " may still have the old data. Once it is switched on, run: ";
    return Remedy.of(
        "%s%s%s\n  It then joins the restored cluster, and keeps its old data in %s/aside",
        names, advice, Remedies.UP, spec.dataDir());
  }

  /** Saves a snapshot at once: all cards could fail before the first scheduled one. */
  private void takeSnapshot(ReachedHost host, Instant now) {
    try {
      String file = seed.snapshots().create("saved", host, now);
      view.say("Saved a snapshot of the restored cluster: " + file);
    } catch (HostFailure e) {
      view.say(
          "warning: no snapshot of the restored cluster could be saved on this machine: "
              + e.problem().cause());
    }
  }
}
