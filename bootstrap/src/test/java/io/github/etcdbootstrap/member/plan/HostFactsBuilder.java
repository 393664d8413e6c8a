package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.change.MarkWriter;
import io.github.etcdbootstrap.member.change.ReleaseInstall;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.HostEnvironment;
import io.github.etcdbootstrap.member.facts.RunningConfig;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The methods of {@link FactsBuilder} for the host itself: its files, service, clock and network.
 * {@link DataFactsBuilder} has those for etcd's data.
 */
abstract class HostFactsBuilder extends DataFactsBuilder {
  final Map<HostPath, FileState> files = new HashMap<>();
  private final Map<String, Sha256> programs = new HashMap<>();
  private boolean hasEtcdAccount;
  private boolean hasRootAccount = true;
  private Status status = Status.ABSENT;
  private List<String> runlevels = List.of();
  private List<Long> pids = List.of();
  private boolean startRefused;
  private Optional<Host.Program> program = Optional.empty();
  private Optional<RunningConfig> runningConf = Optional.empty();
  private Cluster.OwnHealth health = Cluster.OwnHealth.SILENT;
  private final Map<HostPath, Integer> strays = new HashMap<>();
  private final List<HostPath> leftovers = new ArrayList<>();
  private final Map<String, List<IpAddress>> names = new LinkedHashMap<>();
  private final List<Host.Listener> listeners = new ArrayList<>();
  private final Map<HostPath, Host.Mount> mounts = new LinkedHashMap<>();
  private boolean root = true;
  private boolean openRc = true;
  private Instant now = Instant.parse(NOW);
  private Instant earliest = Instant.parse("2026-11-19T00:00:00Z");

  static final String NOW = "2026-11-23T10:00:00Z";

  HostFactsBuilder(NodeConfig config) {
    super(config);
    file(Layout.HOSTS, "127.0.0.1 localhost\n");
  }

  FactsBuilder notRoot() {
    root = false;
    return self();
  }

  FactsBuilder withoutOpenRc() {
    openRc = false;
    return self();
  }

  public FactsBuilder file(HostPath path, FileState state) {
    files.put(path, state);
    return self();
  }

  /** A text file that belongs to root. */
  FactsBuilder file(HostPath path, String text) {
    return file(path, FileState.file(Content.of(text), Ownership.root(0644)));
  }

  /** The file is as it was, but with another owner or mode. */
  FactsBuilder file(HostPath path, Ownership ownership) {
    FileState was = files.get(path);
    return file(
        path, new FileState(was.kind(), Optional.of(ownership), was.content(), was.target()));
  }

  /** The card has no copy of the seed. */
  public FactsBuilder withoutKeptSeed() {
    files.keySet().removeIf(path -> path.isUnder(Layout.KEPT_SEED));
    return self();
  }

  /** One of etcd's programs is not as it was installed. */
  FactsBuilder damagedProgram(String name) {
    programs.put(name, Sha256.of(new byte[] {0}));
    return self();
  }

  FactsBuilder withoutEtcdAccount() {
    hasEtcdAccount = false;
    return self();
  }

  FactsBuilder withoutRootAccount() {
    hasRootAccount = false;
    return self();
  }

  FactsBuilder strays(HostPath tree, int count) {
    strays.put(tree, count);
    return self();
  }

  FactsBuilder leftover(HostPath path) {
    leftovers.add(path);
    return self();
  }

  /** The state that OpenRC reports, and the PIDs of the service's etcd. */
  FactsBuilder service(Status newStatus, long... newPids) {
    status = newStatus;
    pids = Arrays.stream(newPids).boxed().toList();
    return self();
  }

  FactsBuilder runlevels(String... names) {
    runlevels = List.of(names);
    return self();
  }

  FactsBuilder startRefused() {
    startRefused = true;
    return self();
  }

  /** The installed etcd runs, with the configuration that it should have. */
  FactsBuilder running() {
    String ca = Sha256.of(ExampleCluster.certificates(config).get("ca.pem").bytes()).hex();
    return runningAs("etcd").runningConf(ca, ConfYml.conf(config).text());
  }

  /** The installed etcd runs under this account. */
  FactsBuilder runningAs(String user) {
    program = Optional.of(new Host.Program(programs.get("etcd"), user));
    return self();
  }

  /** The etcd that runs is not the installed one. */
  FactsBuilder runningOtherProgram() {
    program = Optional.of(new Host.Program(Sha256.of(new byte[] {1}), "etcd"));
    return self();
  }

  /** The configuration and the checksum of ca.pem that etcd was started with. */
  FactsBuilder runningConf(String ca, String conf) {
    runningConf = Optional.of(new RunningConfig(ca, conf));
    return self();
  }

  /** The etcd that runs was not started by etcd-run. */
  FactsBuilder withoutRunningConf() {
    runningConf = Optional.empty();
    return self();
  }

  FactsBuilder health(Cluster.OwnHealth newHealth) {
    health = newHealth;
    return self();
  }

  FactsBuilder healthy() {
    return health(new Cluster.OwnHealth(true, true, ""));
  }

  /** etcd runs here, but its cluster has no leader. */
  FactsBuilder withoutLeader() {
    return health(new Cluster.OwnHealth(true, false, "it has no leader"));
  }

  /** The addresses that a name resolves to here; none if it is unknown. */
  FactsBuilder name(String name, String... addresses) {
    names.put(name, Stream.of(addresses).map(IpAddress::new).toList());
    return self();
  }

  FactsBuilder listener(String address, int port, String name, long pid) {
    Host.Process process = new Host.Process(pid, name);
    listeners.add(new Host.Listener(new IpAddress(address), port, Optional.of(process)));
    return self();
  }

  FactsBuilder mount(String folder, boolean writable, long freeBytes) {
    HostPath point = HostPath.of(folder);
    mounts.put(
        point, new Host.Mount(point, "ext4", writable, Set.of("8:1"), "DISK", "x", freeBytes));
    return self();
  }

  /** The time on this host's clock. */
  FactsBuilder now(String time) {
    now = Instant.parse(time);
    return self();
  }

  /** The time at which the program was built. */
  FactsBuilder earliest(String time) {
    earliest = Instant.parse(time);
    return self();
  }

  /** Everything that the plan wants on the host is there, and the service is stopped. */
  void install(DesiredState desired) {
    Stream.of(desired.folders(), desired.optionalFolders())
        .flatMap(List::stream)
        .forEach(f -> files.put(f.path(), FileState.folder(f.ownership())));
    desired.files().forEach(this::put);
    desired.links().forEach((p, t) -> files.put(p, FileState.link(t, Ownership.root(0777))));
    HostPath release = Layout.release(config.release().version());
    for (String name : Release.PROGRAMS) {
      programs.put(name, Sha256.of(name.getBytes(StandardCharsets.UTF_8)));
      files.put(
          release.child(name),
          new FileState(
              FileState.Kind.FILE,
              Optional.of(Ownership.root(0755)),
              Optional.empty(),
              Optional.empty()));
    }
    put(
        new NodeFile(
            release.child(Layout.SUMS), ReleaseInstall.toContent(programs), Ownership.root(0644)));
    put(new NodeFile(Layout.DATA_DISK, Content.of("SERIAL-1\nx\n"), MarkWriter.OWNERSHIP));
    hasEtcdAccount = true;
    runlevels = List.of("default");
    status = Status.STOPPED;
  }

  void put(NodeFile file) {
    files.put(file.path(), FileState.file(file.content(), file.ownership()));
  }

  /** Builds the facts of this host together with those that it does not know itself. */
  Facts facts(
      Facts.Card card,
      Facts.SeedFacts seed,
      Certificates.Verdict certificates,
      Optional<Facts.Peers> peers,
      RunOptions options,
      Facts.Draws draws) {
    return new Facts(
        identity(),
        files,
        programs,
        accounts(),
        strays,
        leftovers,
        new Host.ServiceState(status, runlevels, pids),
        program.filter(p -> !pids.isEmpty()).map(p -> new Facts.Running(p, runningConf)),
        startRefused,
        data(),
        card,
        seed,
        certificates,
        new HostEnvironment(names, listeners, mounts),
        health,
        peers,
        options,
        new Facts.Time(now, earliest),
        draws);
  }

  private Host.Identity identity() {
    return new Host.Identity(
        config.self().name().value(),
        List.of(new Host.NetworkAddress("eth0", config.self().address())),
        Optional.of(Architecture.ARM64),
        "aarch64",
        root,
        openRc);
  }

  private Host.Accounts accounts() {
    Host.User rootUser = new Host.User(0, 0);
    if (!hasEtcdAccount) {
      return new Host.Accounts(
          Map.of("root", 0), hasRootAccount ? Map.of("root", rootUser) : Map.of());
    }
    return new Host.Accounts(
        Map.of("root", 0, "etcd", 101), Map.of("root", rootUser, "etcd", new Host.User(100, 101)));
  }
}
