package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Optional;

/**
 * Compares this member's data with that of the others, once after each start of its etcd. Skips
 * this if etcd has done it itself before it answered clients.
 *
 * @param etcd the IDs of the running etcd processes
 */
public record ConsistencyCheck(World world, NodeConfig config, List<Long> etcd) {
  /**
   * Contains the ID of the etcd process whose data was compared last. At a reboot both are gone.
   */
  static final HostPath NOTE = Layout.RUN.child("compared");

  /**
   * Returns a sentence if a majority has other data than this member, or empty if not.
   *
   * @param mayWrite whether a file may be written on this host, to remember that the data was
   *     compared
   */
  Optional<String> whyDataIsWrong(boolean mayWrite) {
    if (etcd.isEmpty() || config.others().isEmpty() || isCompared() || isComparedByEtcd()) {
      return Optional.empty();
    }
    DataComparison data = DataComparison.compare(world.cluster(), world.clock());
    if (data.odd().contains(config.self().name().value())) {
      return Optional.of(data.words());
    } else if (data.verdict() == DataComparison.Verdict.DIFFERENT) {
      world
          .report()
          .warning(
              Remedy.of("%s; `%s` prints the commands", data.words(), Remedy.program("verify")));
    } else if (data.verdict() == DataComparison.Verdict.SAME
        && mayWrite
        && data.covers(config.self().name().value()::equals)) {
      note();
    }
    return Optional.empty();
  }

  /** Remembers that the data need not be compared again until etcd's next start. */
  public void note() {
    if (!etcd.isEmpty()) {
      world.host().write(new NodeFile(NOTE, process(), Ownership.root(0644)));
    }
  }

  private Content process() {
    return Content.of(etcd.get(0) + "\n");
  }

  private boolean isCompared() {
    return world.host().look(NOTE).content().filter(process()::equals).isPresent();
  }

  /**
   * Returns whether etcd has compared the data itself. It does so before it answers clients
   * (InitialCheck in server/etcdserver/corrupt.go), but it knows no other member until its first
   * snapshot. And a release that can lose data does not notice the loss at the start that causes
   * it: at that point the data is still the same, and the entries after it are read later.
   */
  private boolean isComparedByEtcd() {
    return !VersionNotes.canLoseData(config.spec().version(), config.members().size())
        && world.host().list(Layout.member(config.dataDir()).child("snap")).stream()
            .anyMatch(name -> name.endsWith(".snap"));
  }
}
