package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.seed.VersionChoice;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.restore.Restore;
import io.github.etcdbootstrap.owner.up.restore.RestoreChoice;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.Rollout;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each host its files, and runs this program there, which sets up or repairs its etcd. */
public record ApplyOnHosts(UpContext context) implements FleetStep {
  private static final String FIRST_RUN = "copy this program and its files there, then set up etcd";
  private static final String NEXT_RUN = "copy what has changed there, then update etcd";

  @Override
  public Changes changes(Fleet fleet) {
    StepFailure.refuseIfAny(
        context
            .seed()
            .spec()
            .flatMap(spec -> new DataFolder(spec.dataDir()).refusal(fleet.hosts()))
            .stream());
    List<HostResult> plans = HostTasks.map(fleet.hosts(), host -> plan(host, fleet));
    List<String> words = context.outcome(fleet.survey(), plans).plans();
    Changes changes =
        Changes.of(
                words,
                now ->
                    Changes.found(
                        apply(now, plans.stream().filter(HostResult::succeeded).toList())))
            .expecting(fleet.with(plans))
            .checkedInPlan(now -> MemberGate.foreseeRestarts(withOtherVersion(now), now));
    return fleet.healthy().equals(fleet.hosts()) ? changes : changes.leadingToMore();
  }

  /** Returns the healthy members that are to get another version of etcd. */
  List<ReachedHost> withOtherVersion(Fleet fleet) {
    Optional<EtcdVersion> wanted =
        fleet
            .changes()
            .wanted()
            .map(VersionChoice::version)
            .or(() -> context.seed().spec().map(ClusterSpec::version));
    return fleet.healthy().stream()
        .filter(host -> wanted.isPresent() && !host.report().etcd().version().equals(wanted))
        .toList();
  }

  /**
   * Asks the program on a host for its plan. It can only judge what it has, so not if it is about
   * to get other files.
   */
  private HostResult plan(ReachedHost host, Fleet fleet) {
    Optional<HostFiles> files =
        context
            .seed()
            .spec()
            .filter(spec -> !fleet.isForecast() && host.report().hasRelease(spec.version()))
            .map(spec -> context.files(host, spec));
    if (files.filter(HostFiles::isIrrelevantToEtcd).isEmpty()
        || fleet.isChanged() && !host.report().isHealthy()) {
      return withNewFiles(host);
    }
    context.view().detail(host.destination(), "checking etcd");
    HostResult plan = HostResult.of(host, () -> host.program().ask("plan"));
    return plan.succeeded()
            && (!host.report().isHealthy()
                || !files.get().isEmpty()
                || host.isBehind(context.clock().now()))
        ? withNewFiles(host)
        : plan;
  }

  private static HostResult withNewFiles(ReachedHost host) {
    String change = host.report().isHealthy() ? NEXT_RUN : FIRST_RUN;
    Message plan = new Message(Message.Kind.RESULT, change);
    return HostResult.of(host, ExitCode.CHANGES_PENDING, plan);
  }

  private Fleet apply(Fleet fleet, List<HostResult> unchanged) {
    // After a restore that failed on the first host, the old cluster goes on if there is one.
    List<HostResult> results = new ArrayList<>(fleet.results());
    if (results.isEmpty() || fleet.hosts().stream().anyMatch(RestoreChoice::hasData)) {
      Rollout rollout = rollout(fleet.hosts(), fleet);
      results.addAll(
          rollout.run(Restore.of(context, context.clock().now()).isToBeJoined(), unchanged));
      if (rollout.hasApplied()) {
        List<ReachedHost> reached =
            results.stream().filter(end -> end.failure().isEmpty()).map(HostResult::host).toList();
        Fleet after = fleet.with(results).lookAgain(reached);
        shareHistory(after);
        return after;
      }
    }
    return fleet.with(results);
  }

  private Rollout rollout(List<ReachedHost> to, Fleet fleet) {
    return Rollout.to(to, context, fleet.changes().newBirth());
  }

  /**
   * Saves which members have run, here and on all hosts: so no lost card can make the cluster
   * forget them.
   */
  private void shareHistory(Fleet fleet) {
    UpSeed seed = context.seed();

    List<ReachedHost> current =
        fleet.hosts().stream()
            .filter(host -> fleet.results().stream().noneMatch(end -> end.host() == host))
            .toList();
    // The run may have found a restored cluster there: the hosts must be given its birth.
    seed.restoredBirth(current).ifPresent(seed.intake()::takeBirth);
    seed.intake().takeMarks(current, context.clock().now());
    seed.sync().recordRevision();
    rollout(current, fleet).copyFiles();
  }
}
