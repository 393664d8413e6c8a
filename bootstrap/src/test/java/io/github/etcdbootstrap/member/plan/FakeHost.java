package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Staging;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host in memory, with files, accounts, mounts and one service. */
public class FakeHost extends FakeFiles {
  /** Returns what the script that takes snapshots prints. */
  public Function<List<String>, List<String>> snapshots = arguments -> List.of();

  /** Returns what the script `k3s-needs` prints. */
  public Function<List<String>, List<String>> k3sNeeds = arguments -> List.of();

  public final Map<HostPath, Instant> leases = new HashMap<>();
  public final Map<String, List<IpAddress>> names = new HashMap<>();
  public final Map<HostPath, Mount> mounts =
      new TreeMap<>(
          Map.of(
              HostPath.of("/"), mount("/", "ext4", "179:0", "SERIAL-1"),
              HostPath.of(FakeSeed.PLACE), mount(FakeSeed.PLACE, "vfat", "8:0", "STICK")));
  public final List<Process> holders = new ArrayList<>();
  public Optional<HostPath> openLog = Optional.empty();
  public final List<Listener> listeners = new ArrayList<>();
  public final List<String> commands = new ArrayList<>();
  public Identity identity;
  public List<Long> pids = List.of();
  public Optional<Status> status = Optional.empty();
  public Optional<Program> program = Optional.empty();

  /** The addresses of members from which a snapshot is interrupted. */
  public final Set<String> breakingOff = new HashSet<>();

  public Supplier<FsyncTimes> fsyncTimes =
      () -> new FsyncTimes(Duration.ofMillis(1), Duration.ofMillis(5), 1000);

  public Runnable onStart = () -> pids = List.of(812L);
  public Runnable onStop = () -> {};

  /** Runs while the program of a process is looked at. */
  public Runnable onProgram = () -> {};

  /** Runs when the ports are looked at. */
  public Runnable onListeners = () -> {};

  private final TreeSet<String> runlevels;
  protected boolean started;
  public final List<String> lookups = new ArrayList<>();
  private int draws;

  public FakeHost(String hostname, IpAddress address) {
    identity =
        new Identity(
            hostname,
            List.of(new NetworkAddress("eth0", address)),
            Optional.of(Architecture.ARM64),
            "aarch64",
            true,
            true);
    runlevels = new TreeSet<>();
  }

  /** Creates a host with the same card: a change on one host is visible on both. */
  protected FakeHost(FakeHost same) {
    super(same);
    identity = same.identity;
    runlevels = same.runlevels;
  }

  /** Returns a host with a copy of this card. */
  public FakeHost copy() {
    FakeHost copy = new FakeHost(identity.hostname(), identity.addresses().get(0).address());
    copy.replaceFiles(this);
    copy.runlevels.addAll(runlevels);
    return copy;
  }

  public static Mount mount(String point, String type, String disk, String serial) {
    return new Mount(HostPath.of(point), type, true, Set.of(disk), serial, "x", 8L << 30);
  }

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public List<String> runScript(HostPath script, String... arguments) {
    if (script.equals(Layout.QUEUE_SCRIPT)) {
      return cardQueue.get();
    }
    return (script.equals(Layout.K3S_NEEDS) ? k3sNeeds : snapshots).apply(List.of(arguments));
  }

  @Override
  public Optional<Instant> lastK3sWrite(HostPath database) {
    return Optional.ofNullable(leases.get(database));
  }

  /** Stands for the script that shortens the queue of an SD card. */
  public Supplier<List<String>> cardQueue = List::of;

  /** The state of every database on this host. */
  public DatabaseState databaseState =
      new DatabaseState(Optional.empty(), false, Set.of(), new DatabaseSize(20_000, 10_000));

  @Override
  public DatabaseState databaseState(HostPath database) {
    return databaseState;
  }

  @Override
  public Staging stage(HostPath folder) {
    return new FakeStaging(this, folder);
  }

  /** True if K3s runs. */
  public boolean k3s;

  public Status k3sStatus = Status.STARTED;
  public List<String> k3sRunlevels = List.of("default");

  @Override
  public ServiceState service(String name) {
    if (name.equals("k3s")) {
      return new ServiceState(k3sStatus, k3sRunlevels, k3s ? List.of(900L) : List.of());
    }
    boolean installed = files.containsKey(Layout.INIT_SCRIPT);
    Status own = !installed ? Status.ABSENT : started ? Status.STARTED : Status.STOPPED;
    return new ServiceState(status.orElse(own), List.copyOf(runlevels), pids);
  }

  @Override
  public void enable(String service) {
    changing();
    runlevels.add("default");
  }

  @Override
  public void disable(String service, String runlevel) {
    changing();
    require(runlevels.remove(runlevel), service + " is not in the runlevel " + runlevel);
  }

  @Override
  public Optional<Program> program(long pid) {
    onProgram.run();
    return program;
  }

  @Override
  public void start(String service) {
    commands.add("start");
    require(Layout.INIT_SCRIPT);
    started = true;
    status = Optional.empty();
    onStart.run();
  }

  @Override
  public void stop(String service) {
    if (service.equals("k3s")) {
      k3s = false;
      commands.add("stop k3s");
      return;
    }
    commands.add("stop");
    started = false;
    status = Optional.empty();
    pids = List.of();
    onStop.run();
  }

  @Override
  public Mount mount(HostPath path) {
    return mounts.values().stream()
        .filter(m -> path.isUnder(m.point()))
        .max(Comparator.comparing(m -> m.point().value().length()))
        .orElseThrow();
  }

  @Override
  public List<Process> processesUsing(HostPath folder) {
    Stream<Process> own =
        files.keySet().stream().anyMatch(p -> p.isUnder(folder) && p.name().endsWith(".wal"))
            ? pids.stream().map(pid -> new Process(pid, "etcd"))
            : Stream.empty();
    return Stream.concat(holders.stream(), own).toList();
  }

  @Override
  public Optional<HostPath> openWal(long pid) {
    return openLog;
  }

  @Override
  public List<Listener> listeners(Set<Integer> ports) {
    onListeners.run();
    return listeners.stream().filter(l -> ports.contains(l.port())).toList();
  }

  @Override
  public Map<String, List<IpAddress>> resolve(Set<String> asked) {
    lookups.addAll(asked);
    return asked.stream()
        .collect(Collectors.toMap(name -> name, name -> names.getOrDefault(name, List.of())));
  }

  @Override
  public String randomHex(int bytes) {
    draws++;
    String digits = "%02x%02x".formatted(identity.hostname().hashCode() & 0xff, draws);
    return digits.repeat(bytes).substring(0, 2 * bytes);
  }

  /** Cuts the power. Only files on the disk remain. */
  public void powerCut() {
    files.keySet().removeIf(p -> p.isUnder(HostPath.of("/run")) && p.value().length() > 4);
    pids = List.of();
    started = false;
  }

  @Override
  public boolean hasUsedWal(HostPath folder) {
    return list(folder).stream().anyMatch(Layout::isWalFile);
  }

  /** The contents of every write-ahead log whose text has no IDs. */
  public Wal wal = new Wal(Optional.empty(), Optional.empty(), Optional.empty());

  @Override
  public Optional<Wal> wal(HostPath folder) {
    return list(folder).stream()
        .filter(n -> n.endsWith(".wal"))
        .findFirst()
        .map(name -> look(folder.child(name)).content().orElseThrow().text().split(" "))
        .map(ids -> ids.length < 2 ? wal : new Wal(id(ids[0]), id(ids[1]), Optional.empty()));
  }

  private static Optional<EtcdId> id(String hex) {
    return Optional.of(EtcdId.parse(hex));
  }

  @Override
  public Optional<Wal> walHead(HostPath folder) {
    return wal(folder).filter(w -> w.cluster().isPresent());
  }

  @Override
  public FsyncTimes fsyncTimes(HostPath folder) {
    return fsyncTimes.get();
  }

  /** Writes a log with the IDs of the restored member. */
  @Override
  public void restore(HostPath database, Birth birth, HostPath member) {
    require(database);
    HostPath log = member.child("wal").child("0-0.wal");
    makeMissing(log.parent());
    String whose = birth.founders().get(0).id() + " " + birth.clusterId();
    files.put(log, FileState.file(Content.of(whose), Ownership.root(0600)));
    commands.add("restore " + database);
  }

  @Override
  public void saveSnapshot(HostPath file, Ownership ownership, URI from, Duration limit) {
    if (breakingOff.contains(from.getHost())) {
      throw new HostFailure("writing " + file + ": " + from + ": connection reset", "run again");
    }
    write(new NodeFile(file, Content.of("of " + from), ownership));
  }

  /** The addresses of the other machines that are on. */
  public final List<IpAddress> neighbours = new ArrayList<>();

  @Override
  public boolean isInUse(NetworkAddress other) {
    return neighbours.contains(other.address());
  }
}
