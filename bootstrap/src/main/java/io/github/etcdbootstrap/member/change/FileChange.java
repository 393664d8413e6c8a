package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Changes of files on this host: the release, folders, configuration, snapshots and copies. */
public sealed interface FileChange extends Change {
  HostPath path();

  @Override
  default String target() {
    return path().value();
  }

  /** Verifies etcd's release and installs it in a folder that has the version in its name. */
  record InstallRelease(Release release, HostPath path) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "install etcd %s for %s in %s".formatted(release.version(), release.architecture(), path),
          world -> ReleaseInstall.run(world, release, path));
    }
  }

  /** Creates a link, or makes it point elsewhere, by one rename. */
  record SwitchLink(HostPath path, String to) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call("link " + path + " → " + to, world -> world.host().link(path, to));
    }
  }

  record MakeFolder(HostPath path, Ownership ownership) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "make folder " + path + " (" + ownership + ")",
          world -> world.host().makeFolder(path, ownership));
    }
  }

  /**
   * Writes or replaces a small file as a whole.
   *
   * @param describe "write …", or "replace …" with the difference
   */
  record WriteFile(NodeFile file, String describe) implements FileChange {
    @Override
    public ChangeResult apply(World world) {
      world.host().write(file);
      return ChangeResult.DONE;
    }

    @Override
    public HostPath path() {
      return file.path();
    }
  }

  /**
   * Replaces a certificate and its key. Two files cannot be renamed at once, and etcd does not
   * start if they do not match. So both are first written under other names, from which etcd-run
   * puts them in place at the next boot if the power fails in between.
   */
  record ReplacePair(NodeFile certificate, NodeFile key) implements FileChange {
    @Override
    public ChangeResult apply(World world) {
      Host host = world.host();
      // etcd-run takes a staged certificate as the sign that its key is staged or in place.
      host.remove(Layout.nextOf(certificate.path()));
      host.write(staged(key));
      host.write(staged(certificate));
      host.write(key);
      host.write(certificate);
      host.remove(Layout.nextOf(key.path()));
      host.remove(Layout.nextOf(certificate.path()));
      return ChangeResult.DONE;
    }

    private static NodeFile staged(NodeFile file) {
      return new NodeFile(Layout.nextOf(file.path()), file.content(), file.ownership());
    }

    @Override
    public String describe() {
      return "replace " + certificate.path() + " and its key";
    }

    @Override
    public HostPath path() {
      return certificate.path();
    }
  }

  record SetOwnership(HostPath path, Ownership was, Ownership ownership)
      implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "set " + path + ": " + was + " → " + ownership,
          world -> world.host().setOwnership(path, ownership));
    }
  }

  /** Makes the account of etcd the owner of a path and all files in it. Modes do not change. */
  record GiveToEtcd(HostPath path, int strays) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "give %s to %s:%s: %s"
              .formatted(
                  path,
                  Layout.ACCOUNT,
                  Layout.ACCOUNT,
                  strays == 1
                      ? "1 file belongs to another user"
                      : strays + " files belong to other users"),
          world -> world.host().changeOwner(path, Layout.ACCOUNT, Layout.ACCOUNT));
    }
  }

  /** Removes a file that an interrupted run left behind. */
  record RemoveLeftover(HostPath path) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "remove " + path + ", left by an interrupted run",
          world -> world.host().removeLeftover(path));
    }
  }

  /** Keeps a copy of a file or link that this program did not write, before it is replaced. */
  record KeepReplaced(HostPath path, HostPath kept) implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "keep a copy of " + path + ", which this program did not write, at " + kept,
          world -> {
            world.host().makeFolder(Layout.REPLACED, Ownership.ROOT_ALONE);
            world.host().copy(path, kept);
          });
    }
  }

  /**
   * Creates or updates the copy of the seed on the card. The copy is used only if it has a
   * cluster.yml.
   *
   * @param files the files that differ, and cluster.yml if there are several
   * @param gone the files that the seed does not have any more
   */
  record KeepSeed(HostPath path, List<NodeFile> files, List<HostPath> gone) implements FileChange {
    @Override
    public ChangeResult apply(World world) {
      // Without cluster.yml a half-written copy is not used if this run is interrupted.
      world.host().makeFolder(path, Ownership.ROOT_ALONE);
      if (files.size() + gone.size() > 1) {
        world.host().remove(path.child(ClusterSpec.FILE));
      }
      gone.forEach(world.host()::remove);
      files.forEach(world.host()::write);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      String what =
          files.isEmpty() && gone.isEmpty()
              ? "readable by root alone"
              : names(files.stream().map(NodeFile::path).toList());
      String without = (files.isEmpty() ? "" : "; ") + "without " + names(gone);
      return "keep a copy of the seed in " + path + ": " + what + (gone.isEmpty() ? "" : without);
    }

    private static String names(List<HostPath> paths) {
      Comparator<String> certificatesLast = Comparator.comparing(name -> name.endsWith(".pem"));
      return paths.stream()
          .map(HostPath::name)
          .sorted(certificatesLast.thenComparing(Comparator.naturalOrder()))
          .collect(Collectors.joining(", "));
    }
  }

  /**
   * Saves a snapshot of the cluster's database on the card.
   *
   * @param bytes size of the largest member's database
   * @param before the change that is refused without a snapshot; if it is empty, a failed snapshot
   *     is only a warning
   */
  record TakeSnapshot(HostPath path, long bytes, Optional<String> before) implements FileChange {
    public static TakeSnapshot of(Facts facts) {
      HostPath path = Layout.SNAPSHOTS.child("snapshot-" + facts.draws().stamp() + ".db");
      return new TakeSnapshot(path, facts.databaseSize(), Optional.empty());
    }

    /** Returns a snapshot without which the given change is refused. */
    public static TakeSnapshot before(String what, Facts facts) {
      return new TakeSnapshot(of(facts).path, facts.databaseSize(), Optional.of(what));
    }

    @Override
    public ChangeResult apply(World world) {
      Optional<String> why = Snapshots.take(world, path, bytes);
      if (why.isPresent() && before.isPresent()) {
        throw new RefusedChange(
            Refusal.stands(
                "%s: refused without a snapshot, which failed: %s"
                    .formatted(before.get(), why.get()),
                "make room or fix the cause, then run again"));
      }
      why.ifPresent(words -> world.report().warning("no snapshot was saved: " + words));
      return ChangeResult.DONE;
    }

    @Override
    public boolean leavesTrace() {
      return false;
    }

    @Override
    public String describe() {
      return "save a snapshot of the cluster in " + path;
    }
  }

  /**
   * Creates a member's folder from a database. The data that is in use does not change.
   *
   * @param birth the birth of the new cluster, whose only member starts with this data
   */
  record RestoreDatabase(HostPath database, Birth birth, HostPath path)
      implements FileChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "restore " + database + " in " + path,
          world -> world.host().restore(database, birth, path));
    }
  }

  /** Records the disk on which the data is, so that a copied card can be recognized. */
  record NoteDisk(NodeFile file, String why) implements FileChange, SimpleChange {
    /**
     * Returns the change that forgets the disk. It is made before a copy is moved aside: the data
     * is still recognized as a copy, and afterwards this host does not miss the original's disk.
     */
    public static NoteDisk ofNone(String why) {
      return new NoteDisk(
          new NodeFile(Layout.DATA_DISK, Content.of(""), MarkWriter.OWNERSHIP), why);
    }

    public static NoteDisk of(Facts facts, String why) {
      Host.Mount mount = facts.data().mount();
      Content content = Content.of(mount.serial() + "\n" + mount.serialFile() + "\n");
      return new NoteDisk(new NodeFile(Layout.DATA_DISK, content, MarkWriter.OWNERSHIP), why);
    }

    @Override
    public Call call() {
      String what =
          file.content().text().isEmpty()
              ? "forget which disk the data came from: "
              : "record which disk the data is on: ";
      return new Call(what + why, world -> world.host().write(file));
    }

    @Override
    public HostPath path() {
      return file.path();
    }
  }
}
