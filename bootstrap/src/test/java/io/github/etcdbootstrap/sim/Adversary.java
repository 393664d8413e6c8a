package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.plan.FakeHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Carries out the events of a history. An event that is impossible at that moment is skipped. */
final class Adversary {
  private final SimWorld world;
  private final Map<Integer, Card> taken = new HashMap<>();
  private final Map<Integer, Card> copies = new HashMap<>();
  private final Map<Integer, Card> images = new HashMap<>();
  private int writes;

  /** The hosts whose data was lost and that are not healthy again yet. */
  final Set<Pi> lost = new HashSet<>();

  Adversary(SimWorld world) {
    this.world = world;
  }

  void act(Event event) {
    world.random.reset(event.seed());
    world.tell(() -> "* " + event);
    Pi pi = world.pis.get(event.host() - 1);
    switch (event.act()) {
      case RUN -> run(pi, Run.TO_THE_END, RunOptions.NONE);
      case RUN_A_WHILE -> run(pi, event.amount(), RunOptions.NONE);
      case LEAVE -> run(pi, quantum(event), RunOptions.LEAVE);
      case REJOIN -> run(pi, quantum(event), new RunOptions(false, true, false, false));
      case UNATTENDED -> run(pi, quantum(event), new RunOptions(false, false, false, true));
      case COPY_ALL -> copyAll();
      case STEP -> step(pi);
      case GO_ON -> goOn(pi, event.amount());
      case KILL_RUN -> killRun(pi);
      case STOP_RUN -> stopRun(pi);
      case POWER -> cutPower(pi);
      case BOOT -> pi.boot();
      case KILL_ETCD -> pi.die("is killed");
      case DELETE_DATA -> deleteData(pi);
      case NEW_CARD -> newCard(pi);
      case CLONE_CARD -> cloneCard(pi, event.amount() % 2 == 0);
      case TAKE_IMAGE -> takeImage(pi);
      case OLD_IMAGE -> oldImage(pi, event.amount() % 2 == 0);
      case CUT_LINK -> world.cut(pi, world.pis.get(event.other() - 1), true);
      case CUT_ALL -> world.pis.forEach(other -> world.cut(pi, other, true));
      case HEAL -> world.healAll();
      case STICK -> world.seeds.holder = pi;
      case WRITE -> write(pi);
      case TIME -> time(event.amount());
      case LOSSY -> world.loss = event.amount();
      case START_OVER -> {
        if (world.kind == Kind.TWO_LAPTOPS) {
          removeAll();
        } else {
          startOver();
        }
      }
      case GIVE_BIRTH -> giveBirth();
      case DELETE_UNDER_ETCD -> deleteUnderEtcd(pi);
      case GROW -> world.members = Math.min(world.members + 1, world.pis.size());
      case SHRINK -> shrink();
      case FORGET -> world.forget();
      case RESTORE -> restore(pi, quantum(event));
      case UP -> up(event);
      case COPY_SEED -> copySeed();
      case UP_ELSEWHERE -> upElsewhere();
      case OLD_CARD -> oldCard(pi);
      default -> throw new IllegalStateException(event.toString());
    }
  }

  private void run(Pi pi, int quantum, RunOptions options) {
    if (pi.mayRun() && pi.run == null) {
      new Run(world, pi, options).go(quantum);
    }
  }

  /**
   * Runs `restore` on one host only, as docs/membership.md requires: two would make two clusters.
   */
  private void restore(Pi pi, int quantum) {
    boolean isAlone = world.pis.stream().noneMatch(o -> o.run != null && o.run.restores);
    if (pi.mayRun() && pi.run == null && isAlone) {
      new Run(world, pi, RunOptions.NONE, true).go(quantum);
    }
  }

  private static int quantum(Event event) {
    return event.amount() % 2 == 0 ? Run.TO_THE_END : event.amount();
  }

  private void step(Pi pi) {
    if (pi.mayRun()) {
      Run run = pi.run == null ? new Run(world, pi, RunOptions.NONE) : pi.run;
      run.goToStep();
    }
  }

  private static void goOn(Pi pi, int quantum) {
    if (pi.run != null) {
      pi.run.go(quantum);
    }
  }

  private static void stopRun(Pi pi) {
    if (pi.run != null) {
      pi.run.freeze();
    }
  }

  void killRun(Pi pi) {
    Run run = pi.run;
    if (run != null) {
      run.kill();
      run.bury();
    }
  }

  private void cutPower(Pi pi) {
    if (pi.powered) {
      killRun(pi);
      pi.cutPower();
    }
  }

  private void deleteData(Pi pi) {
    EtcdRun.watch(pi);
    if (pi.log() != null && EtcdRun.isOnItsDisk(pi) && EtcdRun.isRemembered(pi)) {
      lost.add(pi);
      pi.delete(Pi.MEMBER);
      pi.die("is killed");
    }
  }

  /** Deletes the data while etcd runs. etcd keeps the files that it has open. */
  private void deleteUnderEtcd(Pi pi) {
    EtcdRun.watch(pi);
    if (pi.etcd != null && pi.log() != null && EtcdRun.isRemembered(pi)) {
      lost.add(pi);
      pi.delete(Pi.MEMBER);
    }
  }

  /** The owner removes a member from the inventory after it has left the cluster. */
  private void shrink() {
    Pi last = world.pis.get(world.members - 1);
    if (world.members > 1 && last.mayRun() && last.run == null) {
      Run leave = new Run(world, last, RunOptions.LEAVE);
      leave.go(Run.TO_THE_END);
      world.members -= leave.end == Run.End.OUT ? 1 : 0;
    }
  }

  private void up(Event event) {
    boolean cut = world.kind == Kind.TWO_LAPTOPS && event.amount() % 5 == 0;
    apply(world.laptop, world.laptop.up(cut), quantum(event));
  }

  private void apply(Laptop laptop, List<Pi> reached, int quantum) {
    List<Pi> hosts = reached.stream().filter(pi -> pi.run == null).toList();
    RunOptions orders = laptop.orders();
    if (quantum == Run.TO_THE_END) {
      Run.together(hosts.stream().map(pi -> new Run(world, pi, orders)).toList());
    } else {
      hosts.forEach(pi -> run(pi, quantum, orders));
    }
  }

  private void copySeed() {
    if (world.laptop.cluster() != 0) {
      world.otherLaptop = world.laptop.copied();
    }
  }

  /**
   * Runs `up` with a copy of the seed that may be older than members and marks. Then only the
   * members that run can tell, so this is left out while none of them would call: see "Not
   * protected against" in docs/membership.md.
   */
  private void upElsewhere() {
    Laptop other = world.otherLaptop;
    if (other != null
        && other.cluster() == world.laptop.cluster()
        && other.hosts().stream().allMatch(pi -> isKnownToRunningMember(pi, other.cluster()))) {
      apply(other, other.up(), Run.TO_THE_END);
    }
  }

  private boolean isKnownToRunningMember(Pi pi, long cluster) {
    return pi.log() != null
        || world.logs.values().stream().noneMatch(log -> log.cluster == cluster)
        || world.pis.stream()
            .filter(peer -> peer != pi && world.reaches(peer, pi) && peer.etcd != null)
            .filter(peer -> peer.etcd.log.cluster == cluster)
            .anyMatch(peer -> peer.etcd.members().at(pi.url()) != null);
  }

  private void newCard(Pi pi) {
    cutPower(pi);
    lose(pi);
    taken.put(pi.number, new Card(pi));
    pi.newCard();
    forget();
    pi.boot();
  }

  /**
   * Puts the previous card back in. It does not know what has happened since it was taken out. If
   * that was before the first start, it is left out while no other card shows that start: see "Not
   * protected against" in docs/membership.md.
   */
  private void oldCard(Pi pi) {
    Card old = taken.get(pi.number);
    if (old != null && (!old.isUnstarted() || isStartedElsewhere(pi))) {
      cutPower(pi);
      lose(pi);
      taken.put(pi.number, new Card(pi));
      old.into(pi);
      pi.boot();
    }
  }

  private boolean isStartedElsewhere(Pi pi) {
    return world.pis.stream()
        .filter(other -> other != pi)
        .anyMatch(other -> !other.card.list(Layout.MARKS).isEmpty());
  }

  /** A card that is in no host. */
  private record Card(FakeHost content, String serial, Map<String, Content> copy) {
    Card(Pi pi) {
      this(pi.copy(pi.card), pi.serial, new TreeMap<>(pi.copy));
    }

    /** Returns whether `up` has given it a birth, and its member has not met the others yet. */
    boolean isUnstarted() {
      return copy.containsKey(Birth.FILE) && content.list(Layout.MARKS).isEmpty();
    }

    void into(Pi pi) {
      pi.card = pi.copy(content);
      pi.serial = serial;
      // With `up`, every card gets the owner's copy of the seed.
      if (pi.world.kind.usesUp()) {
        pi.copy.clear();
        pi.copy.putAll(copy);
      }
    }
  }

  /** A host that was only installed has lost nothing. */
  private void lose(Pi pi) {
    boolean marked =
        !pi.card.list(Layout.MARKS).isEmpty()
            || world.seeds.filesOf(pi).keySet().stream()
                .anyMatch(file -> file.startsWith("members/" + pi.name() + "-"));
    // Founders may have started since a run was interrupted.
    boolean begun =
        Stream.of(world.laptop, world.otherLaptop)
            .anyMatch(laptop -> laptop != null && laptop.remembersStart());
    if (pi.log() != null || marked || begun) {
      lost.add(pi);
    }
  }

  /**
   * If each card has its own copy of the seed, nothing is left of a cluster after its last card.
   * The seed on the owner's machine remembers the cluster, unless it was started without `up`.
   */
  private void forget() {
    if (world.kind.usesUp() && world.laptop.remembersStart()) {
      return;
    } else if (!world.kind.usesUp()) {
      world.pis.forEach(
          pi -> pi.copy.keySet().removeIf(file -> lost.contains(pi) && file.contains("/")));
    }
    Set<Long> kept = new HashSet<>();
    world.pis.stream().filter(pi -> pi.log() != null).forEach(pi -> kept.add(pi.log().cluster));
    if (world.kind.isPrivate()) {
      world.truth.keepOnly(kept);
    }
  }

  /** Copies the card as it is now, or as it was when an image was made of it. */
  private void cloneCard(Pi pi, boolean asItIs) {
    if (!EtcdRun.isGuarded(pi)) {
      return;
    }
    cutPower(pi);
    lose(pi);
    Card older = copies.get(pi.number);
    if (older != null && !asItIs) {
      older.into(pi);
      forget();
    }
    pi.serial = "CLONE-" + world.draw(3);
    pi.trusted = false;
    pi.boot();
  }

  /**
   * Copies all cards while all members are off. No data is lost, and the owner confirms the copies.
   */
  private void copyAll() {
    if (!world.pis.stream().allMatch(EtcdRun::isGuarded)) {
      return;
    }
    world.pis.forEach(this::cutPower);
    for (Pi pi : world.pis) {
      if (pi.log() == null) {
        lose(pi);
      }
      pi.serial = "COPY-" + world.draw(3);
      // The owner does not confirm a card that was itself made from an older one.
      pi.trusted = pi.log() == null || world.truth.keepsItsPromise(pi.log());
    }
    world.pis.forEach(Pi::boot);
  }

  private void takeImage(Pi pi) {
    if (EtcdRun.isGuarded(pi)) {
      copies.put(pi.number, new Card(pi));
    }
    if (pi.logs().isEmpty()) {
      images.put(pi.number, new Card(pi));
    }
  }

  /** On the same card, install.yml is deleted first, as docs/bake.md says. */
  private void oldImage(Pi pi, boolean toAnotherCard) {
    Card image = images.get(pi.number);
    if (image != null) {
      cutPower(pi);
      lost.add(pi);
      image.into(pi);
      forget();
      if (toAnotherCard) {
        pi.serial = "OTHER-" + world.draw(3);
      } else {
        pi.delete(Layout.INSTALL);
      }
      pi.boot();
    }
  }

  private void write(Pi pi) {
    if (pi.etcd != null) {
      writes++;
      Etcd leader = world.raft.leaderOf(pi.etcd);
      if (leader != null) {
        world.raft.propose(leader, Entry.write(leader.log.term, writes), world.loss);
      }
    }
  }

  void time(int times) {
    for (int i = 0; i < times; i++) {
      world.pass(Duration.ofSeconds(6));
    }
  }

  private void startOver() {
    for (Pi pi : world.pis) {
      TreeMap<String, Content> files = world.seeds.at(pi);
      if (files != null && files.containsKey(Birth.FILE)) {
        Content birth = files.remove(Birth.FILE);
        world.truth.startOver(Birth.read(Birth.FILE, birth).clusterId().value());
        lost.clear();
        files.put("birth-2026112%dT100000Z.yml".formatted(files.size()), birth);
        for (Pi other : world.pis) {
          killRun(other);
          if (other.powered) {
            other.stop();
          }
        }
        return;
      }
    }
  }

  /** Runs `cluster destroy` for all hosts, whose cards still have the data and marks. */
  private void removeAll() {
    long cluster = world.laptop.cluster();
    if (cluster != 0 && world.pis.stream().allMatch(pi -> pi.powered)) {
      for (Pi pi : world.pis) {
        killRun(pi);
        pi.stop();
        pi.copy.clear();
        pi.delete(Layout.KEPT_SEED);
        pi.delete(Layout.INIT_SCRIPT);
      }
      world.truth.startOver(cluster);
      world.laptop.giveUp();
      world.otherLaptop = null;
      lost.clear();
    }
  }

  private void giveBirth() {
    if (world.printed != null
        && world.pis.stream().noneMatch(p -> p.copy.containsKey(Birth.FILE))) {
      world.pis.forEach(p -> p.copy.put(Birth.FILE, world.printed));
    }
  }
}
