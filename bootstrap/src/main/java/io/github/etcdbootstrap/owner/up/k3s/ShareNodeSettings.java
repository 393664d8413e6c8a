package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the nodes each {@link NodeSetting} of the seed, and restarts no K3s for it. {@link
 * NameWrongK3sFiles} reports a wrong file, in which case the nodes keep what they have.
 */
public record ShareNodeSettings(OwnersFolder seed, HostRole role) implements FleetStep {

  /** Records the settings of a new cluster, except those that its owner has chosen. */
  static void recordDefaults(OwnersFolder seed) {
    for (NodeSetting setting : NodeSetting.values()) {
      if (seed.read(setting.inSeed()).isEmpty()) {
        seed.replace(setting.inSeed(), setting.forNewClusters(), Folder.Access.ALL);
      }
    }
  }

  @Override
  public Changes changes(Fleet fleet) {
    return Changes.together(
        fleet.usable(role).stream()
            .filter(host -> host.report().k3s().isInstalled() && !differing(host).isEmpty())
            .map(this::change));
  }

  private HostChange change(ReachedHost host) {
    String names = Enumeration.and(differing(host).stream().map(NodeSetting::toString).toList());
    return new HostChange(host, "change K3s' " + names, () -> update(host))
        .shownAs("", "changed K3s' " + names);
  }

  /** Updates a node, or a host that is about to get K3s. */
  public void update(ReachedHost host) {
    List<NodeFile> missing = new ArrayList<>();
    List<String> obsolete = new ArrayList<>();
    for (NodeSetting setting : differing(host)) {
      wanted(setting).ifPresentOrElse(missing::add, () -> obsolete.add(setting.onNode().value()));
    }
    HostFiles files = new HostFiles(missing, obsolete);
    if (!files.isEmpty()) {
      host.receive(files);
    }
  }

  private List<NodeSetting> differing(ReachedHost host) {
    return Stream.of(NodeSetting.values()).filter(setting -> differs(setting, host)).toList();
  }

  private boolean differs(NodeSetting setting, ReachedHost host) {
    try {
      Optional<NodeFile> file = wanted(setting);
      if (file.isEmpty()) {
        return host.report().sums().containsKey(setting.onNode());
      }
      return !host.report().has(file.get());
    } catch (BadInput e) {
      return false;
    }
  }

  private Optional<NodeFile> wanted(NodeSetting setting) {
    return setting.fileFor(seed, role == HostRole.AGENT);
  }
}
