package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.EtcdContents;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Brings back volumes that K3s lists again after a restore of the cluster, but whose folder was
 * deleted since, on servers and agents. {@link FinishRestore} starts K3s afterwards. New cards get
 * their volumes when K3s is installed there.
 */
public record RestoreMissingVolumes(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    List<ReachedHost> members = fleet.succeeded();
    boolean isRestored =
        fleet.changes().restored().isPresent() && !fleet.usable().isEmpty()
            || members.stream().anyMatch(host -> host.report().k3s().isStoppedByRestore());
    if (!isRestored || members.isEmpty()) {
      return fleet;
    }
    // This asks again after a failure to find the leader: K3s must not start without the answer.
    EtcdContents stored = new EtcdContents(members);
    K3sNodes nodes = stored.nodes().with(context.listedAgents());
    List<LocalVolume> listed = stored.volumes();
    LostVolumes volumes =
        new LostVolumes(
            context.seed(), context.members(), context.view(), context.clock(), members);
    for (ReachedHost host :
        Stream.concat(members.stream(), agents(fleet.survey(HostRole.AGENT), listed).stream())
            .toList()) {
      tellOfUnlisted(host, nodes, listed);
      Optional<K3sNode> node = nodes.node(host);
      if (node.isPresent()
          && (host.report().k3s().isStoppedByRestore() || K3sService.on(host).isPresent())) {
        volumes.restore(host, node.get(), listed);
      }
    }
    return fleet;
  }

  /** Names the volumes that are newer than the backup. The host may be newer than it, too. */
  private void tellOfUnlisted(ReachedHost host, K3sNodes nodes, List<LocalVolume> listed) {
    K3sNode node = nodes.node(host).orElse(K3sNode.named(host.name().toLowerCase(Locale.ROOT)));
    Set<String> noted = new VolumeDisks(context.seed().folder(), node).inSeed().keySet();
    List<String> folders =
        new VolumeFolders(host).unlisted(K3sNode.storage(nodes.all()), listed, noted);
    if (!folders.isEmpty()) {
      context
          .view()
          .say(
              """
              warning: %s: K3s no longer knows these volumes. Their files stay until you delete them:
                %s
                To use one again, make its claim again, and move its files into the new folder.\
              """
                  .formatted(host.label(), String.join("\n  ", folders)));
    }
  }

  /** Returns the agents that answer, and names the others. */
  private List<ReachedHost> agents(HostSurvey survey, List<LocalVolume> listed) {
    Progress view = context.view();
    Map<String, Destination> agents = new AgentList(context.seed().folder()).all();
    for (HostSurvey.Missing off : survey.missing()) {
      List<String> claims =
          listed.stream()
              .filter(volume -> off.destination().equals(agents.get(volume.node())))
              .map(LocalVolume::claim)
              .toList();
      String host = off.destination().label();
      if (claims.isEmpty()) {
        view.say(
            "warning: %s does not answer; it may have volumes that K3s no longer knows"
                .formatted(host));
      } else {
        VolumeRestoreJob restore = new VolumeRestoreJob("NAMESPACE/CLAIM", Optional.empty());
        view.say(
            Remedy.of(
                "warning: %s does not answer, so its volumes were not checked: %s. If one was deleted since the snapshot: %s",
                host, String.join(", ", claims), restore.asRemedy()));
      }
    }
    return survey.hosts();
  }
}
