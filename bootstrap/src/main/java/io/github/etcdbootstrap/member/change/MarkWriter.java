package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;

/** Writes marks on the card and in the shared seed. */
public final class MarkWriter {
  public static final Ownership OWNERSHIP = new Ownership(Layout.ACCOUNT, Layout.ACCOUNT, 0640);

  private MarkWriter() {}

  /** Writes the seed first, so that the other hosts know before etcd can start here. */
  static void write(World world, Mark mark, boolean shared) {
    if (shared) {
      share(world, mark);
    }
    var path = Layout.MARKS.child(mark.fileName());
    if (world.host().look(path).is(FileState.Kind.ABSENT)) {
      world.host().write(new NodeFile(path, mark.toContent(), OWNERSHIP));
    }
  }

  static void share(World world, Mark mark) {
    world.seed().put(Seed.MARKS + "/" + mark.fileName(), mark.toContent());
  }
}
