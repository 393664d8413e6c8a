package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the seed: its birth, marks and files, and whether it is shared by all members. */
record SeedObserver(Host host, Seed seed, NodeConfig config) {
  private static final Set<String> NETWORK =
      Set.of("nfs", "nfs4", "cifs", "smb3", "9p", "virtiofs", "fuse.sshfs", "ceph", "glusterfs");

  Facts.SeedFacts observe() {
    Optional<Birth> birth = Optional.empty();
    Optional<Problem> unreadable = Optional.empty();
    Optional<Content> content = seed.read(Birth.FILE);
    try {
      birth = content.map(there -> Birth.read(seed.nameOf(Birth.FILE), there));
    } catch (BadInput e) {
      unreadable = Optional.of(e.problems().get(0));
    }
    List<Birth> earlier = earlierBirths();
    if (birth
        .filter(b -> earlier.stream().anyMatch(e -> e.clusterId().equals(b.clusterId())))
        .isPresent()) {
      birth = Optional.empty();
      unreadable = Optional.of(givenUp());
    }
    Optional<String> whyNot = whyNotShared();
    return new Facts.SeedFacts(
        seed.place(),
        whyNot.isEmpty(),
        whyNot.orElse(""),
        isWritable(),
        birth,
        unreadable,
        earlier,
        marks(),
        read(config.certificates().all()),
        texts(content),
        seed.missingSeed());
  }

  /**
   * The problem that birth.yml belongs to a cluster that was given up, for example because an older
   * copy of the seed was put back. Using it would ignore the cluster that runs now.
   */
  private Problem givenUp() {
    String file = seed.nameOf(Birth.FILE);
    return new Problem(
        file + " belongs to a cluster that was given up: a birth-*.yml beside it is the same",
        ("if `restore` was interrupted, run it again; otherwise delete that file (rm %s), then run"
                + " first on a healthy member, which writes the right one")
            .formatted(Shell.quote(file)));
  }

  private Map<String, Content> texts(Optional<Content> birth) {
    Map<String, Content> texts = read(List.of(ClusterSpec.FILE, Seed.TEMPLATE));
    birth.ifPresent(content -> texts.put(Birth.FILE, content));
    Seed.alert(seed).ifPresent(line -> texts.put(Seed.ALERT, line));
    Seed.k3sAddress(seed).ifPresent(own -> texts.put(Seed.K3S_ADDRESS, own.toContent()));
    return texts;
  }

  private Map<String, Content> read(List<String> names) {
    Map<String, Content> contents = new HashMap<>();
    names.forEach(name -> seed.read(name).ifPresent(there -> contents.put(name, there)));
    return contents;
  }

  private List<Birth> earlierBirths() {
    return seed.names().stream()
        .filter(Birth::isEarlierFile)
        .map(name -> Birth.read(seed.nameOf(name), seed.read(name).orElseThrow()))
        .toList();
  }

  private List<Mark> marks() {
    return seed.list(Seed.MARKS).stream()
        .filter(Mark::isFileName)
        .flatMap(name -> Mark.of(name, seed.read(Seed.MARKS + "/" + name)).stream())
        .toList();
  }

  private boolean isWritable() {
    return seed.folder().filter(f -> mountOf(f).writable()).isPresent()
        && seed.missingSeed().isEmpty()
        && seed.writable();
  }

  /**
   * Returns why the seed is not shared, that is writable and on another disk than root, boot and
   * data.
   */
  private Optional<String> whyNotShared() {
    if (seed.missingSeed().isPresent()) {
      return Optional.of("it is the copy kept on this card");
    } else if (seed.folder().isEmpty()) {
      return Optional.of(seed.place() + " is not a folder");
    }
    Host.Mount mount = mountOf(seed.folder().get());
    if (!mount.writable() || !seed.writable()) {
      return Optional.of(seed.place() + " is read-only");
    } else if (mount.inMemory()) {
      return Optional.of(seed.place() + " is in memory (" + mount.type() + ")");
    } else if (NETWORK.contains(mount.type())) {
      return Optional.empty();
    }
    return Stream.of(HostPath.of("/"), HostPath.of("/boot"), config.dataDir())
        .filter(path -> !Collections.disjoint(mount.disks(), host.mount(path).disks()))
        .findFirst()
        .map(path -> seed.place() + " is on the same disk as " + path);
  }

  private Host.Mount mountOf(HostPath folder) {
    return seed.guarded(() -> host.mount(folder));
  }
}
