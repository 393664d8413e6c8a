package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pis, their etcd clusters and a clock in memory, with a folder for the owner's machine. */
public final class ModelFleet implements Clock {
  public static final Instant START = Instant.parse("2027-01-10T12:00:00Z");
  private static final int PIS = 7;
  private static final BootFiles PROGRAM = Program.bootFiles(Content.of("the JAR"));

  /** Watches what a command does. It may also let something go wrong. */
  public interface Observer {
    /** Runs before each call. An outcome replaces the call. */
    default Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
      return Optional.empty();
    }

    default void after(ModelPi pi, HostCall call) {}

    /** Runs just before a command ends a working K3s server. */
    default void stoppingK3s(ModelPi pi) {}

    /** Runs whenever the command waits. */
    default void waiting() {}

    /** Runs at each login, and may reject it. */
    default void connecting(ModelPi pi) {}

    /** Runs when the command asks these addresses for their host keys. */
    default void searching(List<String> addresses) {}
  }

  /** The folder of the owner's first machine. That of the second one is in it. */
  public final Path home;

  public final List<ModelPi> pis = new ArrayList<>();
  public final List<Observer> observers = new CopyOnWriteArrayList<>();

  /**
   * The files in which the owner's ssh looks for keys. Without any, it has the key of the cards.
   */
  public List<String> identities = List.of();

  /** The host keys that the owner's ssh knows, by address. */
  public final Map<String, Set<String>> knownHosts = new HashMap<>();

  /** The versions of etcd that the owner's machine cannot download. */
  public List<String> missingReleases = List.of();

  /** The build of this program that the owner runs. */
  public BootFiles program = PROGRAM;

  /** Spells the remedies of all runs. */
  public RemedyPrinter printer = RemedyPrinter.PLAIN;

  /** Gets the calls of all runs. */
  public CallLog log = CallLog.NONE;

  /** The kernel that the package mirror offers. */
  public String offeredKernel = "6.1-rpi";

  /** Each cluster that there has been, by the token of its birth. */
  final Map<String, ModelEtcd> clusters = new LinkedHashMap<>();

  /** The owner's own store for copies of volumes. It only has files. */
  final ModelPi nas;

  /** The keys in each snapshot. Its file has only the index. */
  final List<Map<String, Object>> snapshots = new ArrayList<>();

  private Duration passed = Duration.ZERO;
  private long serial;
  private int machine = 1;

  /** Creates Pis with nothing but Alpine. */
  public ModelFleet(Path home) {
    this.home = home;
    nas = new ModelPi(this, 0);
    nas.address = ModelVolumes.NAS;
    IntStream.range(0, PIS).forEach(any -> addPi());
  }

  public ModelPi addPi() {
    ModelPi pi = new ModelPi(this, pis.size() + 1);
    pis.add(pi);
    pi.newCard();
    return pi;
  }

  private ModelFleet(ModelFleet other, Path home) {
    this.home = home;
    nas = other.nas.copyFor(this);
    other.pis.forEach(pi -> pis.add(pi.copyFor(this)));
    other.clusters.forEach((token, cluster) -> clusters.put(token, cluster.copyFor(this)));
    snapshots.addAll(other.snapshots);
    offeredKernel = other.offeredKernel;
    program = other.program;
    passed = other.passed;
    serial = other.serial;
    machine = other.machine;
  }

  /** Returns everything as it is now. During a command, that is what a laptop leaves if it dies. */
  public synchronized ModelFleet copyInto(Path folder) {
    ModelHome.copy(home, folder);
    return new ModelFleet(this, folder);
  }

  /** Returns a Pi by its number, which begins with 1. */
  public ModelPi pi(int number) {
    return pis.get(number - 1);
  }

  /** Returns the Pi that answers at an address or name. */
  public Optional<ModelPi> at(String host) {
    return running().filter(pi -> pi.address.equals(host) || pi.name().equals(host)).findFirst();
  }

  Stream<ModelPi> running() {
    return pis.stream().filter(pi -> pi.isOn);
  }

  /** Returns the seed on the machine at which the owner sits. */
  public OwnersFolder seed() {
    return OwnersFolder.ofSeed(folderOf(machine).resolve("seed").toString());
  }

  /** Deletes the lines of these Pis from that seed's cluster.yml, as with an editor. */
  public void deleteLines(int... numbers) {
    String text = seed().read(ClusterSpec.FILE).orElseThrow().text();
    for (int number : numbers) {
      text = text.replaceFirst("(?m)^ +x-k3s-m-%d:.*\n".formatted(number), "");
    }
    seed().replace(ClusterSpec.FILE, Content.of(text), Folder.Access.ALL);
  }

  /** Returns a maker for that seed. */
  public SeedMaker maker(Clock clock) {
    return SeedMaker.quiet(seed(), OwnersFolder.at(seed().place() + "-ca"), clock);
  }

  private Path folderOf(int number) {
    return number == 1 ? home : home.resolve("second");
  }

  /** Moves the owner to machine 1 or 2. The second one has no seed at first. */
  public ModelFleet onMachine(int number) {
    machine = number;
    return this;
  }

  /** Gives the second machine the seed and the CA of the first one, as they are now. */
  public void copySeedToSecondMachine() {
    for (String name : List.of("seed", "seed-ca")) {
      if (Files.exists(home.resolve(name))) {
        Path copy = Unchecked.of(() -> Files.createDirectories(folderOf(2).resolve(name)));
        ModelHome.copy(home.resolve(name), copy);
      }
    }
  }

  /** Gives the owner's machine the CA and the volume passwords of the other one. */
  public void fetchKeysFromOtherMachine() {
    for (String name : List.of("seed-ca", "seed/volume-keys")) {
      Path own = folderOf(machine).resolve(name);
      Path other = folderOf(3 - machine).resolve(name);
      if (Files.exists(other)) {
        ModelHome.delete(Unchecked.of(() -> Files.createDirectories(own)));
        ModelHome.copy(other, Unchecked.of(() -> Files.createDirectories(own)));
      }
    }
  }

  /** Copies the password of a node's copies from the other machine. */
  public void fetchPasswordFromOtherMachine(String node) {
    Path file = Path.of("seed/volume-keys", node);
    Path own = folderOf(machine).resolve(file);
    Unchecked.of(() -> Files.createDirectories(own.getParent()));
    Unchecked.of(() -> Files.copy(folderOf(3 - machine).resolve(file), own));
  }

  /** Returns the newest cluster. */
  public Optional<ModelEtcd> etcd() {
    return clusters.values().stream().reduce((older, newer) -> newer);
  }

  /**
   * Types a command such as `up --k3s`.
   *
   * @param answers given on a terminal, and the last one to all further questions. Without any
   *     there is no terminal
   */
  public ModelRun type(String line, String... answers) {
    return new ModelWorkstation(this, List.of(answers)).run(line);
  }

  /** Returns a number that is higher than all before. */
  long nextSerial() {
    return ++serial;
  }

  @Override
  public synchronized Instant now() {
    return START.plus(passed);
  }

  @Override
  public synchronized Duration sinceStart() {
    return passed;
  }

  @Override
  public synchronized void sleep(Duration duration) {
    passed = passed.plus(duration);
    observers.forEach(Observer::waiting);
    settle();
  }

  /** Lets some minutes pass, in which all starts, restarts and timers finish. */
  public void rest() {
    IntStream.range(0, 4).forEach(any -> sleep(Duration.ofMinutes(1)));
  }

  /** Lets each machine react to the time, and to the others. */
  synchronized void settle() {
    pis.forEach(ModelPi::tick);
    running().forEach(pi -> pi.k3s().tick());
    running().forEach(pi -> pi.member().replicate());
  }
}
