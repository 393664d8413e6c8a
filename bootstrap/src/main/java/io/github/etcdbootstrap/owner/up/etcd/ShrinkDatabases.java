package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Shrinks one database at a time, if that is worth a restart of its etcd.
 *
 * @param isWanted true if the owner has asked for it
 */
public record ShrinkDatabases(UpContext context, boolean isWanted) implements FleetStep {

  /**
   * Runs if all members that were reached are healthy. The leader comes last, so that leadership
   * moves only once.
   */
  @Override
  public Changes changes(Fleet fleet) {
    if (!isWanted || fleet.usable().size() < fleet.results().size()) {
      return Changes.NONE;
    }
    Map<Boolean, List<ReachedHost>> areLarge =
        fleet.usable().stream()
            .sorted(Comparator.comparing(host -> host.report().etcd().isLeader()))
            .collect(
                Collectors.partitioningBy(
                    host -> host.report().etcd().database().isWorthShrinking()));
    areLarge
        .get(false)
        .forEach(
            host ->
                context.view().say(host.label() + ": its database stays as it is: " + size(host)));
    return Changes.inTurn(
            areLarge.get(true).stream()
                .map(
                    host ->
                        new HostChange(
                                host, "shrink its database: " + size(host), () -> shrink(host))
                            .shownAs("shrinking its database", "")))
        .ifFailed(host -> Remedy.of(host.label() + ": its database was not shrunk"))
        .checkedInPlan(now -> MemberGate.foreseeRestarts(areLarge.get(true), now))
        .finishing(Job.DefragJob.class);
  }

  private void shrink(ReachedHost host) {
    Progress view = context.view();
    context.requireSuccess(List.of(host.program().run(view.output(host), "defrag")));
    String sizes =
        MembersTable.size(host.report().etcd().database().file())
            + " → "
            + MembersTable.size(host.again().report().etcd().database().file());
    view.finish(host.destination(), sizes);
    view.summary().done("shrank the database (%s)".formatted(sizes), host);
  }

  private static String size(ReachedHost host) {
    DatabaseSize database = host.report().etcd().database();
    return "%s, of which %s is in use"
        .formatted(MembersTable.size(database.file()), MembersTable.size(database.inUse()));
  }
}
