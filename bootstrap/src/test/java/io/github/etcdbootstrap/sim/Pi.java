package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeHost;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A host with its card, its power and its service. */
final class Pi {
  static final HostPath MEMBER = ExampleCluster.DATA.child("member");
  static final HostPath WAL = MEMBER.child("wal");
  static final Ownership ETCDS = new Ownership("etcd", "etcd", 0750);

  private static final Map<String, NodeConfig> CONFIGS = new ConcurrentHashMap<>();

  final SimWorld world;
  final int number;

  FakeHost card;
  String serial;

  /** True if the owner has confirmed that this copy was made while all members were off. */
  boolean trusted;

  /** True if `--rejoin` was interrupted, so that the owner repeats it until it succeeds. */
  boolean rejoins;

  /** The files of this card's copy of the seed. */
  final TreeMap<String, Content> copy = new TreeMap<>();

  boolean powered = true;

  /** True if a supervisor starts etcd again when it ends. */
  boolean supervised;

  /** True if a run has stopped etcd, so that it did not end by itself. */
  boolean stoppedByRun;

  long pid;
  Etcd etcd;

  /** The configuration of an etcd that has no log yet. */
  String beginning;

  /** The first entries that this etcd will write into its log. */
  FirstLog blank;

  /** The NAME-MEMBERID that gets the mark `started` once there is a log. */
  String watched;

  Run run;

  /** The meeting in which the run answers other founders on the peer port. */
  SimMeeting meeting;

  /** The member that last ran here, and when. */
  long lastCluster;

  long lastId;
  long lastUp = -1;

  Pi(SimWorld world, int number) {
    this.world = world;
    this.number = number;
    newCard();
  }

  NodeConfig config() {
    return CONFIGS.computeIfAbsent(
        inventory() + " " + number,
        key -> ExampleCluster.config(ExampleCluster.spec(inventory()), number));
  }

  /** Returns the number of members in the inventory that this host sees. */
  int inventory() {
    return Laptop.inventory(copy).orElse(world.members);
  }

  String name() {
    return ExampleCluster.member(number).name().value();
  }

  String url() {
    return "https://" + ExampleCluster.member(number).address() + ":2380";
  }

  /** Returns whether the program can run: the host must be in the inventory. */
  boolean mayRun() {
    return powered && number <= world.members;
  }

  boolean isUp() {
    return etcd != null || beginning != null;
  }

  /** Puts in a blank card while the host has no power. */
  void newCard() {
    card = new FakeHost(name(), ExampleCluster.member(number).address());
    if (world.kind.usesUp()) {
      copy.clear();
    }
    trusted = false;
    serial = "CARD-" + number + "-" + world.draw(3);
  }

  boolean has(HostPath path) {
    return card.files.containsKey(path);
  }

  /** Deletes a path with everything below it. */
  void delete(HostPath path) {
    card.removeLeftover(path);
  }

  /** Writes a file as etcd-run and etcd do. */
  void put(HostPath path, Content content) {
    if (!has(path.parent())) {
      card.makeFolder(path.parent(), Ownership.root(0755));
    }
    card.files.put(path, FileState.file(content, ETCDS));
  }

  /** Returns the log in the configured folder, or null. */
  Log log() {
    return log(WAL);
  }

  /** Returns the log whose file is in this folder. The file's text identifies it. */
  Log log(HostPath wal) {
    return world.logs.get(card.look(file(wal)).content().orElse(null));
  }

  static HostPath file(HostPath wal) {
    return wal.child("0-0.wal");
  }

  void putLog(HostPath wal, Log log) {
    put(file(wal), world.write(log));
  }

  /** Returns all logs on the card, in any folder. */
  List<Log> logs() {
    return card.files.entrySet().stream()
        .filter(file -> file.getKey().name().endsWith(".wal"))
        .flatMap(file -> Stream.ofNullable(world.logs.get(file.getValue().content().orElseThrow())))
        .toList();
  }

  void start() {
    stoppedByRun = false;
    supervised = EtcdRun.wouldStart(this);
    if (supervised) {
      EtcdRun.start(this);
    } else {
      world.tell(() -> this + ": etcd-run refuses to start etcd");
    }
  }

  void stop() {
    supervised = false;
    end();
  }

  /** Ends the process. The watcher looks for a log one last time. */
  private void end() {
    noteUp();
    etcd = null;
    beginning = null;
    blank = null;
    EtcdRun.watch(this);
    watched = null;
  }

  /** Ends etcd, which the supervisor then starts again. */
  void die(String how) {
    if (isUp()) {
      world.tell(() -> this + ": etcd " + how);
      end();
    }
  }

  void cutPower() {
    world.tell(() -> this + " loses power");
    noteUp();
    watched = null;
    etcd = null;
    beginning = null;
    blank = null;
    supervised = false;
    powered = false;
    logs().forEach(Log::powerCut);
    card.powerCut();
    if (run != null) {
      run.kill();
    }
  }

  /** Copies a card without power. The copies of its logs change independently. */
  FakeHost copy(FakeHost card) {
    FakeHost copy = card.copy();
    copy.powerCut();
    copy.files.replaceAll(
        (path, file) -> {
          Log log =
              path.name().endsWith(".wal") ? world.logs.get(file.content().orElseThrow()) : null;
          return log == null ? file : FileState.file(world.write(log.copy()), ETCDS);
        });
    return copy;
  }

  void boot() {
    if (!powered) {
      powered = true;
      world.tell(() -> this + " boots");
      if (card.service(Layout.SERVICE).runlevels().contains(Layout.RUNLEVEL)
          && has(Layout.INIT_SCRIPT)) {
        start();
      }
    }
  }

  private void noteUp() {
    if (etcd != null) {
      lastCluster = etcd.log.cluster;
      lastId = etcd.id();
      lastUp = world.millis;
    }
  }

  void tick() {
    if (!powered) {
      return;
    }
    noteUp();
    if (supervised && !isUp()) {
      EtcdRun.start(this);
    } else if (beginning != null && !world.random.happens(world.loss)) {
      FirstLog.make(this);
    } else if (watched != null && !world.random.happens(world.loss)) {
      EtcdRun.watch(this);
    }
  }

  @Override
  public String toString() {
    return "host " + number;
  }
}
