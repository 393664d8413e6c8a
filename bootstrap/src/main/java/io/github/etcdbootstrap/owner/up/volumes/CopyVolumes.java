package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Lets K3s' nodes copy their volumes each night, and members store the copies.
 *
 * @param beginsWithK3s true if {@link InstallK3s} turns the copies on with the first K3s
 */
public record CopyVolumes(UpContext context, boolean beginsWithK3s) implements Step {
  private static final String BEGIN =
      "copy K3s' volumes to other Pis every night. To do without, add: --volume-copies off";

  @Override
  public Plan plan(Fleet now) {
    List<K3sNode> nodes = K3sNodes.ofAny(now.healthy()).all();
    boolean begins =
        beginsWithK3s
            && nodes.isEmpty()
            && VolumeSettings.isOpen(context.seed().folder(), now.hosts().size());
    return Plan.changes(begins ? List.of(BEGIN) : List.of(), now)
        .and(Plan.ofHosts(host -> copies().plan(host, nodes), now));
  }

  @Override
  public Fleet run(Fleet now) {
    if (!now.isLastPass() || now.usable().isEmpty()) {
      return now;
    }
    return now.withExit(copies().onNodes(now.usable(), () -> K3sNodes.ofAny(now.usable()).all()))
        .withExit(copies().onMembers(now.usable()));
  }

  private VolumeCopies copies() {
    return new VolumeCopies(
        context.seed(),
        context.seed().spec().map(ClusterSpec::members).orElse(List.of()),
        context.view(),
        context.line().next());
  }
}
