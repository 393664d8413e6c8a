package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.restore.Restore;
import io.github.etcdbootstrap.owner.up.restore.RestoreChoice;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.Rollout;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each host its files, and runs this program there, which sets up or repairs its etcd. */
public record ApplyOnHosts(UpContext context, Clock clock) implements FleetStep {
  private static final String FIRST_RUN = "copy this program and its files there, then set up etcd";
  private static final String NEXT_RUN = "copy what has changed there, then update etcd";

  @Override
  public StepPlan plan(Fleet fleet) {
    Optional<Refusal> moved =
        context
            .seed()
            .spec()
            .flatMap(spec -> new DataFolder(spec.dataDir()).refusal(fleet.hosts()));
    if (moved.isPresent()) {
      return StepPlan.refused(moved.get());
    }
    // A host can only judge what it has: an earlier step may bring it other files.
    boolean isChanged = fleet.exit() != ExitCode.OK;
    List<HostResult> planned =
        HostTasks.map(fleet.hosts(), host -> isChanged ? withNewFiles(host) : plan(host));
    return StepPlan.of(context.outcome(fleet.survey(), planned), fleet);
  }

  /** Asks the program on the host for its plan, if the host has all files that this needs. */
  private HostResult plan(ReachedHost host) {
    ClusterSpec spec = context.seed().spec().orElseThrow();
    return host.report().hasRelease(spec.version()) && context.files(host, spec).isEmpty()
        ? HostResult.of(host, () -> host.program().ask("plan"))
        : withNewFiles(host);
  }

  private static HostResult withNewFiles(ReachedHost host) {
    String change = host.report().isHealthy() ? NEXT_RUN : FIRST_RUN;
    Message plan = new Message(Message.Kind.RESULT, change);
    return HostResult.of(host, ExitCode.CHANGES_PENDING, plan);
  }

  @Override
  public Fleet run(Fleet fleet) {
    // After a restore that failed on the first host, the old cluster goes on if there is one.
    List<HostResult> results = new ArrayList<>(fleet.results());
    if (results.isEmpty() || fleet.hosts().stream().anyMatch(RestoreChoice::hasData)) {
      Rollout rollout = rollout(fleet.hosts(), fleet);
      results.addAll(rollout.run(Restore.of(context, clock.now()).isToBeJoined()));
      if (rollout.hasApplied()) {
        shareHistory(fleet, results);
      }
    }
    return fleet.with(results);
  }

  private Rollout rollout(List<ReachedHost> to, Fleet fleet) {
    return Rollout.to(to, context, fleet.changes().newBirth(), clock);
  }

  /**
   * Saves which members have run, here and on all hosts: so no lost card can make the cluster
   * forget them.
   */
  private void shareHistory(Fleet fleet, List<HostResult> results) {
    UpSeed seed = context.seed();
    MembershipHistory history = seed.history();
    List<ReachedHost> current =
        Rollout.lookAgain(results.stream().filter(r -> r.failure().isEmpty()).toList());
    // The run may have found a restored cluster there: the hosts must be given its birth.
    seed.restoredBirth(current).ifPresent(history::adopt);
    history.collect(current, clock.now().toString());
    seed.sync().recordRevision();
    rollout(current, fleet).copyFiles();
  }
}
