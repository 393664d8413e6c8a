package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.util.List;
import java.util.Optional;

/**
 * The work of a run besides starting and repairing the cluster.
 *
 * @param yes answers the questions of the jobs, and restarts K3s without one when it has to trust
 *     another authority
 * @param k3s whether and how to install K3s once all members are healthy
 * @param agents hosts that become K3s agents
 * @param snapshot copy the newest snapshot to this machine before the cluster is changed
 */
public record UpOptions(
    List<Job> jobs,
    boolean yes,
    K3sRequest k3s,
    List<Destination> agents,
    boolean snapshot,
    SeedEdits edits) {

  /**
   * The changes to the seed that the first pass makes.
   *
   * @param alert the address that gets messages from now on; a first one is sent at once
   * @param k3sAddress the address that K3s' servers share from now on; an empty file takes it off
   * @param spare the member or agent that a Pi with a spare card replaces, whatever Pi that is
   */
  public record SeedEdits(
      Optional<Content> alert,
      Optional<Content> k3sAddress,
      Optional<String> spare,
      Optional<Copies> volumeCopies) {
    static final SeedEdits NONE = onlyCopies(Optional.empty());

    private static SeedEdits onlyCopies(Optional<Copies> copies) {
      return new SeedEdits(Optional.empty(), Optional.empty(), Optional.empty(), copies);
    }
  }

  /** Returns the work of a job's command. */
  public static UpOptions of(Job job, boolean yes) {
    return new UpOptions(List.of(job), yes, K3sRequest.NONE, List.of(), true, SeedEdits.NONE);
  }

  /** Returns the job of this kind, if the run has one. */
  public <J extends Job> Optional<J> job(Class<J> kind) {
    return jobs.stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  /**
   * Returns whether the newest backup of the hosts is copied: not while another one is restored.
   */
  boolean isBackupCopied() {
    return snapshot && job(RestoreJob.class).flatMap(RestoreJob::file).isEmpty();
  }

  /**
   * Leaves out what the first pass has done. The choice about copies still overrides the default.
   */
  UpOptions forNextPass() {
    List<Job> left = jobs.stream().filter(Job::isInLastPass).toList();
    return new UpOptions(
        left, yes, k3s, agents, snapshot, SeedEdits.onlyCopies(edits.volumeCopies));
  }
}
