package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.StrandedVolume;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Brings one of K3s' volumes back to an earlier day.
 *
 * @param wanted the volume that was typed; empty for most runs
 */
public record RestoreVolume(UpContext context, Optional<VolumeRestoreJob> wanted, boolean yes)
    implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    if (wanted.isEmpty()) {
      return Changes.NONE;
    }
    return Changes.of(
        List.of("restore the volume " + wanted.get().claim()), now -> Changes.found(restore(now)));
  }

  private Fleet restore(Fleet fleet) {
    K3sNodes nodes = fleet.nodes();
    ReachedHost server =
        fleet.workingServers().stream()
            .filter(host -> nodes.server(host).isPresent())
            .findFirst()
            .orElseThrow(
                () ->
                    new HostFailure(
                        "no volume is restored, since no server of K3s is up",
                        "repair the cluster with `up`, then run the same command again"));
    LocalVolume volume = find(fleet.stored().volumes(), wanted.get().claim());
    Optional<StrandedVolume> stranded = StrandedVolume.of(volume, nodes.all());
    if (stranded.isPresent()) {
      throw new HostFailure(stranded.get().problem(context.members()));
    }
    K3sNode node = nodeOf(volume, nodes);
    EarlierVolume earlier =
        new EarlierVolume(
            context.seed(),
            context.members(),
            nodes.all(),
            new CopyReaders(fleet.usable(), fleet.survey(HostRole.AGENT).hosts()),
            host(fleet, node),
            server,
            volume,
            context.view(),
            context.clock());
    if (!earlier.restore(node, wanted.get().day(), yes)) {
      throw StepFailure.declined("Nothing was restored.", context.terminal());
    }
    return fleet.withDone(VolumeRestoreJob.class);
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
  private static ReachedHost host(Fleet fleet, K3sNode node) {
    return fleet.allUsable().stream()
        .filter(host -> fleet.nodes().node(host).equals(Optional.of(node)))
        .findFirst()
        .orElseThrow(
            () ->
                new HostFailure(
                    "the volume is on %s, which does not answer".formatted(node.name()),
                    "switch it on, then run the same command again"));
  }
}
