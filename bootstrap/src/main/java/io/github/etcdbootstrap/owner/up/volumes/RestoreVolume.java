package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ListedVolumes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Brings one of K3s' volumes back to an earlier day.
 *
 * @param wanted the volume that was typed; empty for most runs
 */
public record RestoreVolume(
    UpContext context, Optional<VolumeRestoreJob> wanted, boolean yes, Clock clock)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.changes(
        wanted.map(volume -> "restore the volume " + volume.claim()).stream().toList(), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (wanted.isEmpty() || !fleet.isLastPass()) {
      return fleet;
    }
    K3sNodes nodes = K3sNodes.ofAny(fleet.usable());
    ReachedHost server =
        fleet.usable().stream()
            .filter(host -> nodes.server(host).isPresent())
            .findFirst()
            .orElseThrow(
                () ->
                    new HostFailure(
                        "no volume is restored, since no server of K3s is up",
                        "repair the cluster with `up`, then run the same command again"));
    LocalVolume volume = find(ListedVolumes.of(server), wanted.get().claim());
    K3sNode node = nodeOf(volume, nodes);
    EarlierVolume earlier =
        new EarlierVolume(
            context.seed(),
            context.seed().spec().orElseThrow().members(),
            fleet.usable(),
            host(fleet.usable(), nodes, node.name()),
            server,
            volume,
            context.view(),
            clock);
    return fleet.withExit(earlier.restore(node, wanted.get().day(), yes));
  }

  /** A `hostPath` volume may name no node. Then it is on the one that reports copies of it. */
  private static K3sNode nodeOf(LocalVolume volume, K3sNodes nodes) {
    List<K3sNode> found =
        nodes.all().stream()
            .filter(
                node ->
                    volume.node().isEmpty()
                        ? node.copies().volumes().stream()
                            .anyMatch(
                                row -> row.claim().equals(volume.claim()) && row.good().isPresent())
                        : node.name().equals(volume.node()))
            .toList();
    if (volume.node().isEmpty() && found.size() != 1) {
      throw new BadInput(
          "%s: K3s does not say which node has this volume".formatted(volume.claim()),
          "run this on that node: /usr/local/lib/etcd-bootstrap/k3s-volumes restore "
              + Shell.quote(volume.folder()));
    }
    return found.stream().findFirst().orElse(K3sNode.named(volume.node()));
  }

  private static LocalVolume find(List<LocalVolume> volumes, String claim) {
    return volumes.stream()
        .filter(volume -> volume.claim().equals(claim))
        .findFirst()
        .orElseThrow(
            () ->
                new BadInput(
                    "%s: K3s has no such volume on a Pi".formatted(SafeText.text(claim)),
                    "name one of these: "
                        + volumes.stream()
                            .map(LocalVolume::claim)
                            .filter(name -> !name.isEmpty())
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", "))));
  }

  /** Returns the member or agent that has the volume. */
  private ReachedHost host(List<ReachedHost> members, K3sNodes nodes, String node) {
    Optional<ReachedHost> member =
        members.stream()
            .filter(host -> nodes.node(host).filter(on -> on.name().equals(node)).isPresent())
            .findFirst();
    Optional<Destination> agent =
        Optional.ofNullable(new AgentList(context.seed().folder()).all().get(node));
    return member
        .or(
            () ->
                agent.flatMap(
                    login ->
                        HostSurvey.of(
                                context.ssh(), List.of(login), context.terminal(), context.view())
                            .hosts()
                            .stream()
                            .findFirst()))
        .orElseThrow(
            () ->
                new HostFailure(
                    "the volume is on %s, which does not answer".formatted(node),
                    "switch it on, then run the same command again"));
  }
}
