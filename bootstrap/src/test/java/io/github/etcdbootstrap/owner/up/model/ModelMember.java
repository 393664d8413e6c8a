package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The etcd on a Pi: its data, its process, and the scripts that ask or stop it. */
public record ModelMember(ModelPi pi) {
  static final String CONF = "/etc/etcd/conf.yml";
  static final String CA = "/etc/etcd/ca.pem";
  static final String CURRENT = "/usr/local/lib/etcd/current";
  static final long BYTES_IN_USE = 1_000_000;
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot (\\d+);");

  /**
   * @param keys what it had when it last belonged to a quorum
   */
  record Data(String token, EtcdId id, Map<String, Object> keys, long revision, long bytes) {}

  /**
   * @param trusted the authorities that it read at its start
   */
  record Running(long serial, String version, Content trusted) {}

  Optional<ModelEtcd> cluster() {
    return pi.data.map(data -> pi.fleet.clusters.get(data.token));
  }

  public boolean isHealthy() {
    return pi.etcd.isPresent()
        && cluster().filter(own -> own.lists(pi) && own.hasQuorum()).isPresent();
  }

  /** Returns the cluster, and ends the script if there is no quorum. */
  ModelEtcd quorum() {
    ScriptExit.unless(isHealthy(), "Error: context deadline exceeded");
    return cluster().orElseThrow();
  }

  /** Does the same for etcdctl, which also asks the other members. */
  ModelEtcd anyQuorum() {
    return cluster().filter(ModelEtcd::hasQuorum).orElseGet(this::quorum);
  }

  /** Returns whether its data has a key, also if its etcd does not run. */
  public boolean hasKey(String key) {
    return pi.data.filter(own -> own.keys.containsKey(key)).isPresent();
  }

  public String version() {
    return pi.etcd.map(Running::version).orElse("");
  }

  public String trusted() {
    return pi.etcd.map(process -> process.trusted.text()).orElse("");
  }

  public long bytes() {
    return pi.data.orElseThrow().bytes;
  }

  public void resize(long bytes) {
    pi.data = pi.data.map(old -> new Data(old.token, old.id, old.keys, old.revision, bytes));
  }

  /** Starts or restarts etcd. It ends at once if its cluster has removed it. */
  public void start() {
    pi.etcd =
        cluster()
            .filter(own -> own.lists(pi) && pi.has(CA))
            .map(any -> new Running(pi.fleet.nextSerial(), pi.read(CURRENT), pi.files.get(CA)));
  }

  public void stop() {
    pi.etcd = Optional.empty();
  }

  void replicate() {
    if (isHealthy()) {
      ModelEtcd own = quorum();
      pi.data = pi.data.map(old -> new Data(old.token, old.id, own.keys, own.revision, old.bytes));
    }
  }

  /** Returns its database: a real one of bbolt, whose free page says where the keys are kept. */
  byte[] database() {
    pi.fleet.snapshots.add(pi.data.orElseThrow().keys);
    byte[] file = TestDatabase.member();
    ByteBuffer.wrap(file)
        .put(
            2 * TestDatabase.PAGE + 100,
            Content.of("snapshot %d;".formatted(pi.fleet.snapshots.size() - 1)).bytes());
    return file;
  }

  public byte[] snapshot() {
    ScriptExit.unless(pi.etcd.isPresent(), "etcd does not run here");
    replicate();
    return TestDatabase.snapshot(database());
  }

  Map<String, Object> keysIn(Content database) {
    return SNAPSHOT
        .matcher(new String(database.bytes(), StandardCharsets.ISO_8859_1))
        .results()
        .map(found -> pi.fleet.snapshots.get(Integer.parseInt(found.group(1))))
        .findFirst()
        .orElse(Map.of());
  }

  String gate() {
    if (!isHealthy()) {
      return "self down\npermit yes";
    }
    List<String> down = quorum().down();
    return down.stream().map("down %s\n"::formatted).collect(Collectors.joining())
        + "voters %d\nself up\npermit %s"
            .formatted(quorum().voters.size(), down.isEmpty() ? "yes" : "no");
  }

  String metrics() {
    return pi.etcd.isEmpty()
        ? ""
        : """
        etcd_server_version{server_version="%s"} 1
        etcd_server_is_leader %d
        etcd_mvcc_db_total_size_in_bytes %d
        etcd_mvcc_db_total_size_in_use_in_bytes %d
        """
            .formatted(
                version(),
                isHealthy() && quorum().up().get(0) == pi ? 1 : 0,
                bytes(),
                BYTES_IN_USE);
  }

  public String vitals() {
    return pi.etcd.isEmpty()
        ? ""
        : metrics() + "etcd_server_is_learner 0\netcd_server_has_leader " + (isHealthy() ? 1 : 0);
  }

  String trustReport() {
    Optional<ModelK3s.Running> server =
        pi.k3s.filter(any -> !pi.k3s().isAgent() && pi.k3s().hasProcess());
    boolean isOlder =
        server.isPresent() && pi.etcd.filter(own -> own.serial > server.get().serial()).isPresent();
    return pi.etcd.map(own -> "etcd " + own.trusted.sum().hex() + "\n").orElse("")
        + (server.isPresent() ? "k3s runs\n" : "")
        + (isOlder ? "k3s-older 812" : "");
  }
}
