package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Lets K3s' nodes copy their volumes each night, and members store the copies.
 *
 * @param beginsWithK3s true if {@link InstallK3s} turns the copies on with the first K3s
 */
public record EnableVolumeBackups(UpContext context, boolean beginsWithK3s) implements FleetStep {
  private static final String BEGIN =
      "copy K3s' volumes to other Pis every night. To do without, add: --volume-copies off";

  @Override
  public StepPlan plan(Fleet fleet) {
    List<K3sNode> nodes = K3sNodes.ofAny(fleet.healthy()).all();
    boolean begins =
        beginsWithK3s
            && nodes.isEmpty()
            && VolumeSettings.isOpen(context.seed().folder(), fleet.hosts().size());
    return StepPlan.changes(begins ? List.of(BEGIN) : List.of(), fleet)
        .and(StepPlan.ofHosts(host -> copies().plan(host, nodes), fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (!fleet.isLastPass() || fleet.usable().isEmpty()) {
      return fleet;
    }
    return fleet
        .withExit(copies().onNodes(fleet.usable(), () -> K3sNodes.ofAny(fleet.usable()).all()))
        .withExit(copies().onMembers(fleet.usable()));
  }

  private VolumeBackupSetup copies() {
    return new VolumeBackupSetup(
        context.seed(),
        context.seed().spec().map(ClusterSpec::members).orElse(List.of()),
        context.view(),
        context.line().next());
  }
}
