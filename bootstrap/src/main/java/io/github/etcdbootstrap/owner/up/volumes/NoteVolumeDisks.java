package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Notes the disks of those volumes in the seed whose node does not report them itself. */
public record NoteVolumeDisks(UpContext context) implements UnplannedStep {
  @Override
  public Fleet run(Fleet fleet) {
    List<LocalVolume> listed = fleet.stored().volumes();
    for (ReachedHost host : listed.isEmpty() ? List.<ReachedHost>of() : fleet.allUsable()) {
      fleet.nodes().node(host).ifPresent(node -> note(context.seed().folder(), host, node, listed));
    }
    return fleet;
  }

  /** A folder that is empty or missing keeps its last note, since its disk may be away. */
  static void note(Folder seed, ReachedHost host, K3sNode node, List<LocalVolume> listed) {
    List<String> folders = unreported(node, listed);
    VolumeDisks disks = new VolumeDisks(seed, node);
    Map<String, String> noted = new TreeMap<>(disks.inSeed());
    noted.keySet().retainAll(folders);
    for (VolumeFolders.Place place : new VolumeFolders(host).places(folders)) {
      if (place.hasFiles() || !place.disk().equals(VolumeDisks.CARD)) {
        noted.put(place.folder(), place.disk());
      } else {
        noted.putIfAbsent(place.folder(), place.disk());
      }
    }
    disks.save(noted);
  }

  private static List<String> unreported(K3sNode node, List<LocalVolume> listed) {
    return LostVolumes.of(node, listed).stream()
        .map(LocalVolume::folder)
        .filter(folder -> !node.copies().disks().containsKey(folder))
        .toList();
  }
}
