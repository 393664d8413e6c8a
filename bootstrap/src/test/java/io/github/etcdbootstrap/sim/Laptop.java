package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A machine of the owner, and what `up` does there before the program runs on the hosts. */
final class Laptop {
  private static final String WHEN = "2026-11-23T10:00:00Z";

  private final SimWorld world;
  private final FakeSeed seed = new FakeSeed();
  private final MembershipHistory records = new MembershipHistory(seed);

  /** The token of the birth that the last `up` created; empty if there was one before. */
  private Optional<String> newBirth = Optional.empty();

  Laptop(SimWorld world) {
    this.world = world;
  }

  TreeMap<String, Content> files() {
    return seed.files;
  }

  /** Returns another laptop with a copy of this seed. */
  Laptop copied() {
    Laptop copy = new Laptop(world);
    copy.seed.files.putAll(seed.files);
    return copy;
  }

  /** Returns the number of members in the inventory among these files; empty if there is none. */
  static Optional<Integer> inventory(Map<String, Content> files) {
    return Optional.ofNullable(files.get(ClusterSpec.FILE))
        .map(content -> Integer.valueOf(content.text()));
  }

  private int members() {
    return inventory(seed.files).orElse(world.members);
  }

  /** Returns the birth's cluster; 0 if there is no birth yet. */
  long cluster() {
    return records.birth().map(birth -> birth.clusterId().value()).orElse(0L);
  }

  boolean remembersStart() {
    return seed.files.containsKey(Seed.MARKS + "/" + records.token() + ".begun");
  }

  /** Returns whether the next `up` knows that no member has started. */
  boolean isBirthUnused() {
    return records.isBirthUnused(hosts().stream().map(Laptop::look).toList());
  }

  /** Keeps the birth as an earlier one, so that the next `up` creates another. */
  void giveUp() {
    Birth birth = records.birth().orElseThrow();
    seed.files.put("birth-%s.yml".formatted(birth.token()), seed.files.remove(Birth.FILE));
  }

  /** Returns the hosts in this seed's inventory that are on. */
  List<Pi> hosts() {
    return world.pis.stream().filter(Pi::mayRun).filter(pi -> pi.number <= members()).toList();
  }

  /** Copies the seed to each host that is on. Returns the hosts on which `apply` should run. */
  List<Pi> up() {
    return up(false);
  }

  /**
   * Does the same.
   *
   * @param cut whether it is interrupted before the first start of a new cluster
   */
  List<Pi> up(boolean cut) {
    newBirth = Optional.empty();
    if (world.kind == Kind.TWO_LAPTOPS) {
      takeNewerSeed();
    }
    List<Pi> hosts = hosts();
    List<ReachedHost> reached = hosts.stream().map(Laptop::look).toList();
    if (world.kind == Kind.TWO_LAPTOPS) {
      // The other laptop may have replaced the birth.
      records.restoredBirth(reached).ifPresent(records::adopt);
    }
    boolean hasRun = records.hasRun(reached);
    if (!hasRun && hosts.size() < members()) {
      return List.of();
    }
    if (world.kind == Kind.TWO_LAPTOPS && !hasRun) {
      createBirth(reached);
    }
    if (world.broken != Broken.RECORDS_NOT_GATHERED) {
      records.collect(reached, WHEN);
    }
    hosts.forEach(this::give);
    if (!hasRun && cut) {
      return List.of();
    }
    if (!hasRun) {
      records.recordStart();
    }
    return hosts;
  }

  /** Returns what `up` tells the first run on each host. */
  RunOptions orders() {
    return RunOptions.NONE.withNewBirth(
        world.broken == Broken.OLD_BIRTH_TAKEN_FOR_NEW
            ? records.birth().map(Birth::token)
            : newBirth);
  }

  /** Takes the inventory and marks of a host that another laptop has given a later copy. */
  private void takeNewerSeed() {
    if (this == world.laptop) {
      seed.files.put(ClusterSpec.FILE, Content.of(String.valueOf(world.members)));
    }
    for (Pi pi : hosts()) {
      if (inventory(pi.copy).filter(size -> size > members()).isPresent()) {
        pi.copy.forEach(seed.files::putIfAbsent);
        seed.files.put(ClusterSpec.FILE, pi.copy.get(ClusterSpec.FILE));
      }
    }
  }

  /** Creates the first birth, or replaces it, as UpSeed does before the first start. */
  private void createBirth(List<ReachedHost> hosts) {
    ClusterSpec spec = ExampleCluster.spec(members());
    if (records.needsOtherBirth(spec, hosts)) {
      world.truth.replacedUnstarted(cluster());
      giveUp();
    }
    boolean isUnused = seed.list(Seed.MARKS).isEmpty() && records.birth().isEmpty();
    if (records.isGivenUp() || isUnused && records.isBirthUnused(hosts)) {
      Birth birth = ExampleCluster.birth(spec, world.draw(4));
      seed.files.put(Birth.FILE, birth.toContent());
      newBirth = Optional.of(birth.token());
      world.otherLaptop = copied();
    }
  }

  private void give(Pi pi) {
    seed.files.forEach(
        (name, content) -> {
          boolean mark = name.startsWith(Seed.MARKS + "/");
          if (!mark || Mark.read(name.substring(Seed.MARKS.length() + 1), content).isPresent()) {
            pi.copy.put(name, content);
          }
        });
  }

  private static ReachedHost look(Pi pi) {
    List<String> lines = new ArrayList<>();
    if (pi.isUp()) {
      lines.add("etcd runs");
    }
    if (pi.log() != null) {
      lines.add("data " + Pi.file(Pi.WAL));
    }
    Stream.of(
            Optional.ofNullable(pi.copy.get(Birth.FILE)),
            pi.card.look(Layout.KEPT_SEED.child(Birth.FILE)).content())
        .flatMap(Optional::stream)
        .forEach(birth -> lines.add("token " + Birth.read(Birth.FILE, birth).token()));
    pi.copy.forEach(
        (name, content) -> {
          if (name.equals(Birth.FILE)) {
            addFile(lines, name, content);
          } else if (Birth.isEarlierFile(name)) {
            lines.add("earlier " + Birth.read(name, content).token());
          }
        });
    for (String mark : pi.card.list(Layout.MARKS)) {
      addFile(lines, mark, pi.card.look(Layout.MARKS.child(mark)).content().orElseThrow());
    }
    return ReachedHosts.host(pi.name(), lines);
  }

  private static void addFile(List<String> report, String name, Content content) {
    report.add("file " + name);
    content.text().lines().forEach(line -> report.add("line " + line));
  }
}
