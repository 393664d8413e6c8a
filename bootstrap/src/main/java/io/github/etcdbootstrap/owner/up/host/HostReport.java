package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.Deployments;
import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a host, as the script `look` reports it. Each line has a key and a value, and a key
 * may have several lines.
 */
public final class HostReport {
  private static final Pattern SUM = Pattern.compile("([0-9a-f]{64})  (/.+)");
  private static final Pattern PEER_URL = Pattern.compile("\"?https?://\\[?([^]]+)]?:\\d+\"?");

  private final Map<String, List<String>> values = new HashMap<>();
  private final Map<HostPath, Sha256> sums = new HashMap<>();
  private final Map<String, Content> files;

  public HostReport(String text) {
    this.files = files(text);
    for (String line : text.lines().toList()) {
      int space = line.indexOf(' ');
      if (space > 0 && space < line.length() - 1) {
        values
            .computeIfAbsent(line.substring(0, space), key -> new ArrayList<>())
            .add(line.substring(space + 1));
      }
    }
    values("sum").stream()
        .map(SUM::matcher)
        .filter(Matcher::matches)
        .forEach(
            line ->
                HostPath.read(line.group(2))
                    .ifPresent(path -> sums.put(path, new Sha256(line.group(1)))));
  }

  /**
   * Reads the files in a report. Each starts with a line `file NAME`, and its contents follow in
   * lines that begin with `line`. Only plain names are accepted, so that a hostile host cannot
   * write to other places on this machine.
   */
  static Map<String, Content> files(String text) {
    Map<String, Content> files = new HashMap<>();
    for (String file : Stream.of(text.split("(?m)^file ")).skip(1).toList()) {
      files.put(
          file.lines().findFirst().orElse(""),
          Content.of(
              file.lines()
                  .filter(line -> line.startsWith("line "))
                  .map(line -> line.substring(5) + "\n")
                  .collect(Collectors.joining())));
    }
    files.keySet().removeIf(name -> !name.matches("[A-Za-z0-9][A-Za-z0-9._-]*"));
    return files;
  }

  /** Returns the first value of a key. */
  public Optional<String> value(String key) {
    return values(key).stream().findFirst();
  }

  public List<String> values(String key) {
    return values.getOrDefault(key, List.of());
  }

  Host.Identity identity(String name) {
    String machine = value("machine").orElse("");
    return new Host.Identity(
        name,
        ownAddresses().stream()
            .map(own -> new Host.NetworkAddress(own.networkInterface(), own.address()))
            .toList(),
        Architecture.of(machine),
        machine,
        value("user").filter("0"::equals).isPresent(),
        value("openrc").isPresent());
  }

  String name() {
    return value("name").orElse("");
  }

  public List<IpAddress> addresses() {
    return ownAddresses().stream().map(HostAddress::address).toList();
  }

  /** Returns all addresses of the host, without the one that K3s' servers share. */
  public List<HostAddress> ownAddresses() {
    return values("address").stream().flatMap(line -> HostAddress.read(line).stream()).toList();
  }

  /** Returns the MAC addresses of the machine, which stay the same with another card. */
  public List<String> macAddresses() {
    return values("mac");
  }

  /** Returns the address that K3s' servers share if this host holds it now. */
  public Optional<IpAddress> sharedAddress() {
    return value("shared").flatMap(IpAddress::read);
  }

  /**
   * Returns the address by which the host was reached if it is one of its own, and otherwise its
   * first address. IPv4 is preferred, since an IPv6 address changes with the prefix that the
   * provider assigns.
   */
  Optional<IpAddress> address() {
    List<IpAddress> all = addresses();
    List<IpAddress> lasting = all.stream().filter(IpAddress::isV4).toList();
    List<IpAddress> own = lasting.isEmpty() ? all : lasting;
    return value("reached")
        .flatMap(IpAddress::read)
        .filter(own::contains)
        .or(() -> own.stream().findFirst());
  }

  boolean wasReachedAtSharedAddress() {
    return sharedAddress().isPresent()
        && sharedAddress().equals(value("reached").flatMap(IpAddress::read));
  }

  public boolean isInMemory() {
    return value("root").filter(type -> type.equals("tmpfs") || type.equals("ramfs")).isPresent();
  }

  /** Returns a problem for each disk of etcd or K3s that is full or read-only. */
  public List<Problem> diskFaults() {
    return values("disk-fault").stream()
        .map(line -> SafeText.text(line, 300).split(": ", 3))
        .filter(parts -> parts.length == 3 && !isInMemory())
        .map(parts -> new Problem(parts[1], parts[2]))
        .toList();
  }

  long freeBytes() {
    return number("free").orElse(Long.MAX_VALUE >> 10) << 10;
  }

  /** The time by the host's clock when the report was made. */
  Optional<Instant> clock() {
    return number("clock").map(Instant::ofEpochSecond);
  }

  /** Returns true if the kernel reports that NTP synchronizes the clock. */
  boolean isSynchronized() {
    return value("synchronized").isPresent();
  }

  /** Returns true if both reports are from one machine that was reached in two ways. */
  public boolean isOfSameMachine(HostReport other) {
    return value("boot").isPresent()
        && value("boot").equals(other.value("boot"))
        && !Collections.disjoint(addresses(), other.addresses());
  }

  /** Returns true if there is data of an etcd, whether it is running or not. */
  public boolean hasData() {
    return value("data").isPresent();
  }

  /**
   * Returns the address at which the other members look for this one; empty if etcd is not
   * configured there, or with a name instead.
   */
  public Optional<IpAddress> peerAddress() {
    return value("peer")
        .map(PEER_URL::matcher)
        .filter(Matcher::matches)
        .flatMap(url -> IpAddress.read(url.group(1)));
  }

  private Optional<Long> number(String key) {
    return value(key).filter(text -> text.matches("\\d{1,15}")).map(Long::valueOf);
  }

  public boolean hasJava() {
    return value("java").isPresent();
  }

  public boolean runsEtcd() {
    return value("etcd").isPresent();
  }

  /** Returns true if etcd reports that it belongs to a majority that is up. */
  public boolean isHealthy() {
    return value("health").filter(HostReport::isHealthy).isPresent();
  }

  /** Reads the page /health of etcd. */
  private static boolean isHealthy(String page) {
    try {
      return "true".equals(Json.readFlat("/health", page).get("health"));
    } catch (BadInput e) {
      return false;
    }
  }

  /** The size of the database; zero if etcd does not answer. */
  public DatabaseSize database() {
    return new DatabaseSize(
        metric("mvcc_db_total_size_in_bytes"), metric("mvcc_db_total_size_in_use_in_bytes"));
  }

  /** The version of the running etcd; empty if it does not answer. */
  public Optional<EtcdVersion> version() {
    return label("server_version").flatMap(EtcdVersion::read);
  }

  /**
   * Returns true if this etcd is newer than the version of its cluster. That is the case while
   * another member runs an earlier minor version, or during a downgrade.
   */
  public boolean isAheadOfItsCluster() {
    return label("cluster_version")
        .flatMap(series -> EtcdVersion.read(series + ".0"))
        .filter(cluster -> version().filter(cluster::isOfEarlierMinor).isPresent())
        .isPresent();
  }

  /** Reads a metric such as etcd_server_version{server_version="3.5.2"}, whose value is 1. */
  private Optional<String> label(String name) {
    return values.keySet().stream()
        .filter(key -> key.startsWith("etcd_" + name + "{"))
        .findFirst()
        .map(key -> key.replaceAll("[^0-9.]", ""));
  }

  public boolean isLeader() {
    return metric("server_is_leader") == 1;
  }

  /** The revision of the member's data, as in the names of snapshots; 0 if etcd does not run. */
  public long dataRevision() {
    return metric("debugging_mvcc_current_revision");
  }

  /** Reads a metric whose value is a number such as 2.4576e+07; 0 if it is missing. */
  public long metric(String name) {
    return value("etcd_" + name)
        .filter(text -> text.matches("\\d{1,20}(\\.\\d+)?(e\\+\\d{1,2})?"))
        .map(text -> new BigDecimal(text).longValue())
        .orElse(0L);
  }

  public List<HostSnapshot> snapshots() {
    return values("snapshot").stream().flatMap(line -> HostSnapshot.read(line).stream()).toList();
  }

  public boolean hasRelease(EtcdVersion version) {
    return values("release").contains(version.toString());
  }

  /** The tokens of the births in the host's copies of the seed. */
  public List<String> tokens() {
    return values("token").stream().distinct().toList();
  }

  /** The tokens of births that were given up, according to the host's seed. */
  public List<String> givenUpTokens() {
    return values("earlier");
  }

  /** The checksums of the files that `up` or `bake` have written. */
  public Map<HostPath, Sha256> sums() {
    return Collections.unmodifiableMap(sums);
  }

  /** Returns true if the host has this file with the same contents. */
  public boolean has(NodeFile file) {
    return file.content().sum().equals(sums.get(file.path()));
  }

  /** Returns true if there may be a K3s token. The command `k3s` decides which one is used. */
  public boolean hasK3sToken() {
    return value("k3s").isPresent();
  }

  /** Returns true if the store of volumes is down, or has an earlier certificate or logins. */
  public boolean hasStaleVolumeStore() {
    return value("stale-store").isPresent();
  }

  public boolean runsK3s() {
    return value("k3s-runs").isPresent();
  }

  /** Returns whether the K3s server has just ended by itself. Its node may still look ready. */
  public boolean isK3sRespawning() {
    return value("k3s-respawns").isPresent();
  }

  /** Returns whether K3s is installed, as a server or an agent. It may be stopped. */
  public boolean hasK3s() {
    return value("k3s-installed").isPresent();
  }

  /** Returns whether a K3s server listens on its port, with or without its service. */
  public boolean answersAsK3s() {
    return value("k3s-answers").isPresent();
  }

  public boolean isK3sAgent() {
    return value("k3s-agent").isPresent();
  }

  /** Returns whether the service of a server or an agent is started. */
  public boolean hasStartedK3s() {
    return runsK3s() || value("k3s-agent-runs").isPresent();
  }

  /** Returns true if `up` has installed K3s, and its node has never been ready. */
  public boolean isK3sInFirstStart() {
    return value("k3s-first-start").isPresent();
  }

  /** Returns the text of one of the files in the report; empty if the host lacks it. */
  public String text(String file) {
    return file(file).map(Content::text).orElse("").strip();
  }

  public K3sNeeds k3sNeeds() {
    return K3sNeeds.read(values("k3s-need"));
  }

  /**
   * Returns true if K3s ends at each start, because its file of passwords is newer than the one in
   * the cluster.
   */
  public boolean hasEndedK3s() {
    return value("k3s-ended").isPresent();
  }

  /** Reports a K3s agent, because no K3s server can start beside it. */
  public Optional<Problem> k3sAgentProblem() {
    return value("k3s-agent")
        .map(text -> text.split(" ", 2))
        .flatMap(
            parts ->
                HostPath.read(parts[0])
                    .map(service -> new Agent(service, server(parts)).problem()));
  }

  private static Optional<String> server(String[] parts) {
    return Stream.of(parts).skip(1).filter(url -> !url.isBlank()).findFirst();
  }

  /** Returns true if a restore has stopped K3s, and it has not been started since. */
  public boolean hasStoppedK3s() {
    return value("k3s-stopped").isPresent();
  }

  /** Returns a refusal if K3s has deployments in its own database, which it would lose here. */
  public Optional<Refusal> lostDeployments() {
    return value("k3s-data")
        .map(text -> text.split(" ", 3))
        .filter(parts -> parts.length == 3 && (parts[0] + parts[1]).matches("\\d{2,30}"))
        .map(
            parts ->
                Deployments.in(
                    HostPath.of(parts[2]),
                    Optional.of(
                        new Host.LastWrite(
                            Instant.ofEpochSecond(Long.parseLong(parts[0])),
                            Long.parseLong(parts[1])))));
  }

  /** Returns one of the files in the report. */
  public Optional<Content> file(String name) {
    return Optional.ofNullable(files.get(name));
  }

  /** The marks on the card, by their file names. */
  public Map<String, Content> marks() {
    Map<String, Content> marks = new HashMap<>(files);
    marks.keySet().removeIf(name -> Mark.read(name, marks.get(name)).isEmpty());
    return marks;
  }

  /** The birth in the host's seed, or the one that a run there has found in the cluster. */
  public Optional<Birth> birth() {
    return file(Birth.FILE).flatMap(Birth::ifReadable);
  }

  /** The revision of the host's copy of the seed. */
  public Optional<SeedRevision> revision() {
    return file(SeedRevision.FILE).flatMap(SeedRevision::read);
  }

  /** The build time of the program on the host. */
  Optional<Instant> programBuildTime() {
    return value("built").filter(text -> text.matches("[0-9TZ:-]{20}")).map(Instant::parse);
  }

  /** Returns true if a member may have run on this card. */
  public boolean mayHaveRunEtcd() {
    return runsEtcd()
        || Mark.all(marks()).stream().anyMatch(mark -> mark.state().compareTo(Mark.State.MET) > 0);
  }
}
