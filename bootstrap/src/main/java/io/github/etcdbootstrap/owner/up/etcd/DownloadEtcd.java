package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Optional;

/**
 * Gets the releases of etcd that the hosts will need, before a typed version or host is saved in
 * cluster.yml. Otherwise a failed download would stand in the way of the next repair.
 */
public record DownloadEtcd(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    UpSeed seed = context.seed();
    boolean isVersionTyped = seed.etcd().typed().isPresent();
    boolean mayAddHost = seed.spec().isPresent() && !context.line().hosts().isEmpty();
    if (!isVersionTyped && !mayAddHost) {
      return Changes.NONE;
    }
    ClusterSpec planned = seed.plannedSpec(context.check(fleet.survey()), fleet.changes());
    if (isVersionTyped && fleet.changes().restored().isEmpty()) {
      MemberGate.foreseeRestarts(
          fleet.healthy().stream()
              .filter(
                  host -> !host.report().etcd().version().equals(Optional.of(planned.version())))
              .toList(),
          fleet);
    }
    return Changes.NONE.thenRun(() -> context.downloads().require(fleet.hosts(), planned));
  }
}
