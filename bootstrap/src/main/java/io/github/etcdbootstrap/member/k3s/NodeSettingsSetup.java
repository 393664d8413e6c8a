package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.Optional;

/** Gives the server on this host each {@link NodeSetting} of the seed. */
record NodeSettingsSetup(World world) {

  /**
   * Records the settings of a new cluster in a shared seed, except those that its owner has chosen.
   */
  void recordDefaults(MemberName author) {
    Seed seed = world.seed();
    for (NodeSetting setting : NodeSetting.values()) {
      if (seed.read(setting.inSeed()).isEmpty()) {
        String name = seed.nameOf(setting.inSeed());
        world.report().applying(new K3sStep(name, "save K3s' %s in %s".formatted(setting, name)));
        seed.publish(setting.inSeed(), setting.forNewClusters(), author.value());
      }
    }
  }

  /** A wrong file is only a warning, since it must not stop the repair of a server. */
  void run() {
    for (NodeSetting setting : NodeSetting.values()) {
      try {
        update(setting);
      } catch (BadInput e) {
        Problem wrong = e.problems().get(0);
        world.report().warning(wrong.cause(), wrong.remedy());
      }
    }
  }

  private void update(NodeSetting setting) {
    Host host = world.host();
    HostPath path = setting.onNode();
    Optional<NodeFile> wanted = setting.fileFor(world.seed(), /* isAgent= */ false);
    if (host.look(path).content().equals(wanted.map(NodeFile::content))) {
      return;
    }
    // This note tells a deleted file from one that a stick never had.
    Seed seed = world.seed();
    String note = ".had-" + setting.inSeed();
    if (!seed.isOnCard() && seed.read(note).isEmpty()) {
      if (seed.read(setting.inSeed()).isEmpty()) {
        world
            .report()
            .warning(
                "%s is missing, so K3s keeps its %s; a value of 0 there turns a setting off"
                    .formatted(seed.nameOf(setting.inSeed()), setting));
        return;
      } else if (seed.writable()) {
        seed.publish(note, Content.of(""), host.identity().hostname());
      }
    }
    String words = "take K3s' %s from the seed, for its next start".formatted(setting);
    world.report().applying(new K3sStep(path.value(), words));
    if (host.look(path.parent()).is(FileState.Kind.ABSENT)) {
      host.makeFolder(path.parent(), Ownership.root(0755));
    }
    wanted.ifPresentOrElse(host::write, () -> host.remove(path));
  }
}
