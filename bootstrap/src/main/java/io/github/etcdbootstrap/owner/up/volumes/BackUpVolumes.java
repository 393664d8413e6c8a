package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.StrandedVolume;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Copies K3s' volumes now. The exit code is 1 unless each of them got a good copy.
 *
 * @param claim such as `home/photos`; empty for all volumes that are copied at night
 */
public record BackUpVolumes(UpContext context, Optional<String> claim) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    if (fleet.healthy().isEmpty()) {
      throw new HostFailure(
          "no member of etcd is healthy, so K3s' volumes are unknown",
          Remedies.UP.after("repair the cluster: "));
    }
    List<LocalVolume> volumes = volumes(fleet);
    return Changes.of(
        volumes.stream().map(volume -> "copy the volume " + name(volume)).toList(),
        now -> Changes.found(copy(now, volumes)));
  }

  private Fleet copy(Fleet fleet, List<LocalVolume> volumes) {
    Progress view = context.view();
    K3sNodes nodes = fleet.nodes();
    Map<LocalVolume, String> failed = new LinkedHashMap<>();
    volumes.forEach(volume -> failed.put(volume, whyNotAsked(volume)));
    for (ReachedHost host : fleet.all()) {
      Optional<String> node = nodes.node(host).map(K3sNode::name);
      List<LocalVolume> own =
          volumes.stream().filter(volume -> node.equals(Optional.of(volume.node()))).toList();
      own.forEach(failed::remove);
      failed.putAll(new HostVolumeBackup(host).copy(own, view));
    }
    view.end();
    if (volumes.isEmpty()) {
      view.say("K3s has no volume to copy.");
    }
    for (LocalVolume volume : volumes) {
      Optional<StrandedVolume> stranded = StrandedVolume.of(volume, nodes.all());
      if (stranded.isPresent()) {
        view.say(stranded.get().problem(context.members()));
      } else if (failed.containsKey(volume)) {
        view.say(
            new Problem(
                name(volume) + " got no good copy: " + failed.get(volume),
                "fix that, then run the same command again"));
      } else {
        view.say(name(volume) + " was copied.");
      }
    }
    return fleet.withFailure(Subject.VOLUMES, failed.isEmpty() ? ExitCode.OK : ExitCode.FAILED);
  }

  private static String whyNotAsked(LocalVolume volume) {
    return volume.node().isEmpty()
        ? "K3s does not say which Pi has it"
        : SafeText.text(volume.node()) + " does not answer";
  }

  private List<LocalVolume> volumes(Fleet fleet) {
    VolumeSettings settings = VolumeSettings.orDefault(context.seed().folder());
    List<LocalVolume> copied = fleet.stored().volumes().stream().filter(settings::covers).toList();
    List<LocalVolume> wanted =
        copied.stream().filter(volume -> claim.map(volume.claim()::equals).orElse(true)).toList();
    if (wanted.isEmpty() && claim.isPresent()) {
      String cause =
          claim.get().contains("/")
              ? "%s is not among the volumes that are copied"
              : "%s lacks its namespace: a volume is named NAMESPACE/CLAIM";
      String known =
          copied.stream()
              .map(BackUpVolumes::name)
              .distinct()
              .sorted()
              .collect(Collectors.joining(", "));
      throw new BadInput(
          cause.formatted(SafeText.text(claim.get())),
          (known.isEmpty() ? "no volume is copied" : "name one of these: " + known)
              + ". A PersistentVolume that you created yourself is only copied if it is listed under `also` in volumes.yml");
    }
    return wanted;
  }

  private static String name(LocalVolume volume) {
    return SafeText.text(volume.claim(), 200);
  }
}
