package io.github.etcdbootstrap.core.conf;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.Setting.Type;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A key of etcd's conf.yml, and who may set it. The tables come from the json tags in etcd's
 * server/embed/config.go and server/etcdmain/config.go at every tag from 3.5.0 to 3.5.33, 3.6.14
 * and 3.7.1.
 *
 * @param signed whether a number may be negative
 * @param since the first version that reads it; 3.5.0 also stands for all versions before that
 * @param why what the key would do, if this program does not accept it
 */
public record ConfKey(
    String name, Type type, boolean signed, EtcdVersion since, Role role, String why) {
  /**
   * Each line has a role, a type (`signed` is an `int` that may be negative), the first version and
   * the names. The reason for not accepting them follows after a colon.
   */
  private static final String TABLE =
      """
      program string 3.5.0 name data-dir wal-dir listen-peer-urls listen-client-urls
      program string 3.5.0 initial-advertise-peer-urls advertise-client-urls listen-metrics-urls
      program string 3.5.0 initial-cluster initial-cluster-state initial-cluster-token
      program string 3.5.8 listen-client-http-urls
      program section 3.5.0 client-transport-security peer-transport-security
      dangerous string 3.5.0 discovery discovery-proxy discovery-srv discovery-srv-name \
      discovery-fallback: members would be looked up elsewhere than in cluster.yml
      dangerous section 3.6.0 discovery-config: members would be looked up elsewhere than in \
      cluster.yml
      dangerous string 3.5.0 proxy: an outdated kind of proxy, which is not a member
      dangerous int 3.5.0 proxy-failure-wait proxy-refresh-interval proxy-dial-timeout \
      proxy-write-timeout proxy-read-timeout: an outdated kind of proxy, which is not a \
      member
      dangerous string 3.5.0 experimental-enable-v2v3: it turns on the old API
      dangerous bool 3.5.0 enable-v2: it turns on the old API, whose data no snapshot contains
      dangerous bool 3.5.0 enable-pprof: it shows memory and profiles to every client
      dangerous bool 3.5.0 strict-reconfig-check: without it a change of members can end the quorum
      dangerous bool 3.5.0 force-new-cluster: it cuts this member off from the others for good
      dangerous bool 3.5.0 unsafe-no-fsync: a power cut would lose acknowledged writes
      dangerous int 3.5.1 self-signed-cert-validity: it is for certificates that etcd makes itself
      dangerous section 3.5.10 socket-options: they let a second etcd listen on the same port
      dangerous bool 3.6.0 experimental-peer-skip-client-san-verification: anybody's address \
      could pass for a peer's
      gone bool 3.5.0 debug: etcd 3.5 reads log-level instead
      gone string 3.5.0 log-output: etcd 3.5 reads log-outputs instead
      gone string 3.5.0 log-package-levels: etcd 3.5 reads log-level instead
      gone string 3.5.0 experimental-backend-bbolt-freelist-type: etcd 3.5 reads \
      backend-bbolt-freelist-type instead
      owner string 3.5.0 backend-bbolt-freelist-type auto-compaction-mode auto-compaction-retention
      owner string 3.5.0 auth-token metrics cors host-whitelist logger log-level v2-deprecation
      owner string 3.5.0 log-rotation-config-json experimental-distributed-tracing-address
      owner string 3.5.0 experimental-distributed-tracing-service-name
      owner string 3.5.0 experimental-distributed-tracing-instance-id
      owner list 3.5.0 log-outputs cipher-suites
      owner int 3.5.0 snapshot-count max-snapshots max-wals heartbeat-interval election-timeout
      owner int 3.5.0 max-txn-ops max-request-bytes bcrypt-cost auth-token-ttl
      owner int 3.5.0 experimental-bootstrap-defrag-threshold-megabytes
      owner signed 3.5.0 backend-batch-limit quota-backend-bytes
      owner signed 3.5.0 experimental-compaction-batch-limit
      owner bool 3.5.0 initial-election-tick-advance pre-vote enable-log-rotation
      owner bool 3.5.0 enable-grpc-gateway experimental-initial-corrupt-check
      owner bool 3.5.0 experimental-enable-lease-checkpoint experimental-memory-mlock
      owner bool 3.5.0 experimental-enable-distributed-tracing
      owner bool 3.5.0 experimental-txn-mode-write-with-shared-buffer
      owner time 3.5.0 backend-batch-interval grpc-keepalive-min-time grpc-keepalive-interval
      owner time 3.5.0 grpc-keepalive-timeout experimental-corrupt-check-time
      owner time 3.5.0 experimental-watch-progress-notify-interval
      owner time 3.5.0 experimental-warning-apply-duration experimental-downgrade-check-time
      owner bool 3.5.2 experimental-enable-lease-checkpoint-persist
      owner bool 3.5.5 experimental-compact-hash-check-enabled
      owner time 3.5.5 experimental-compact-hash-check-time
      owner int 3.5.5 max-concurrent-streams
      owner string 3.5.8 tls-min-version tls-max-version
      owner int 3.5.11 experimental-distributed-tracing-sampling-rate
      owner int 3.5.14 experimental-snapshot-catch-up-entries
      owner bool 3.5.14 experimental-stop-grpc-service-on-defrag
      owner time 3.5.16 experimental-compaction-sleep-interval
      owner int 3.6.0 bootstrap-defrag-threshold-megabytes distributed-tracing-sampling-rate
      owner int 3.6.0 max-learners snapshot-catchup-entries
      owner signed 3.6.0 compaction-batch-limit
      owner time 3.6.0 compact-hash-check-time compaction-sleep-interval corrupt-check-time
      owner time 3.6.0 downgrade-check-time warning-apply-duration watch-progress-notify-interval
      owner time 3.6.0 warning-unary-request-duration
      owner time 3.6.0 experimental-warning-unary-request-duration
      owner string 3.6.0 distributed-tracing-address distributed-tracing-instance-id
      owner string 3.6.0 distributed-tracing-service-name feature-gates log-format
      owner list 3.6.0 grpc-additional-server-options
      owner bool 3.6.0 enable-distributed-tracing memory-mlock
      """;

  private static final String SECURITY_TABLE =
      """
      program string 3.5.0 cert-file key-file client-cert-file client-key-file trusted-ca-file
      program bool 3.5.0 client-cert-auth
      dangerous bool 3.5.0 auto-tls: it makes certificates that nobody can check
      program list 3.5.14 allowed-cn allowed-hostname
      dangerous bool 3.6.0 skip-client-san-verification: anybody's address could pass for a peer's
      """;

  public static final String METRICS =
      "Prometheus can scrape each member at https://ADDRESS:2379/metrics, with ca.pem, client.pem"
          + " and client-key.pem from the seed";

  /** How an owner gets what one of the program's keys is usually set for. */
  static final Map<String, String> INSTEAD =
      Map.of(
          "data-dir", "another folder for the data goes into `data-dir` in cluster.yml",
          "name", "a member gets its name from `members` in cluster.yml",
          "initial-cluster", "the members come from `members` in cluster.yml",
          "listen-client-urls",
              "clients reach each member at its address in cluster.yml, on port 2379",
          "advertise-client-urls", "one name for all members goes into `service` in cluster.yml",
          "listen-metrics-urls", METRICS);

  static final Map<String, ConfKey> ALL = parse(TABLE);
  private static final Map<String, ConfKey> SECURITY = parse(SECURITY_TABLE);

  /** The party that decides about a key's value. */
  public enum Role {
    /** This program sets it, or leaves it out on purpose. */
    PROGRAM,
    /** Setting it would do harm. */
    DANGEROUS,
    /** Only versions before 3.5 read it. */
    GONE,
    /** The owner may set it, in the template or under `tuning`. */
    OWNER
  }

  private static Map<String, ConfKey> parse(String table) {
    Map<String, ConfKey> keys = new LinkedHashMap<>();
    for (String line : table.split("\n")) {
      String[] reason = line.split(": ");
      String[] words = reason[0].split(" ");
      String why = reason.length > 1 ? reason[1] : "this program sets it";
      Role role = Role.valueOf(words[0].toUpperCase(Locale.ROOT));
      EtcdVersion since = EtcdVersion.parse(words[2]);
      boolean signed = words[1].equals("signed");
      for (String name : List.of(words).subList(3, words.length)) {
        keys.put(name, new ConfKey(name, type(words[1]), signed, since, role, why));
      }
    }
    return keys;
  }

  private static Type type(String word) {
    return switch (word) {
      case "int", "signed" -> Type.INTEGER;
      case "time" -> Type.NANOSECONDS;
      case "bool" -> Type.BOOLEAN;
      default -> Type.valueOf(word.toUpperCase(Locale.ROOT));
    };
  }

  /** Returns the key with this name; empty if no known version of etcd reads it. */
  public static Optional<ConfKey> find(String name) {
    return Optional.ofNullable(ALL.get(name));
  }

  /** Returns a key of `client-transport-security` or `peer-transport-security`. */
  public static Optional<ConfKey> findInSecurity(String name) {
    return Optional.ofNullable(SECURITY.get(name));
  }

  public static List<String> ownersIn(EtcdVersion version) {
    return ALL.values().stream()
        .filter(key -> key.role == Role.OWNER && key.isIn(version))
        .map(ConfKey::name)
        .toList();
  }

  /** Returns what to do about this key in a place where the owner may not set it. */
  public String remedy() {
    return INSTEAD.containsKey(name) ? "remove it: " + INSTEAD.get(name) : "remove it";
  }

  public boolean isIn(EtcdVersion version) {
    return since.compareTo(version) <= 0;
  }

  /** Reads a value as this version of etcd would. */
  public Reading read(Yaml node, EtcdVersion version) {
    return new ConfValue(this, node, version).read();
  }

  /**
   * Reads a value as owners write it, for example `10G` or `5s`. Placeholders are not allowed,
   * because nothing replaces them any more.
   */
  public Reading readOwners(Yaml node, EtcdVersion version) {
    Reading reading = new ConfValue(this, node, version).plain().read();
    return reading
        .setting()
        .flatMap(setting -> Placeholders.findIn(setting.text()))
        .map(
            left ->
                Reading.bad(
                    "has the placeholder " + left + ", which has no value here",
                    "write the value itself"))
        .orElse(reading);
  }

  /**
   * A value that was read, or the reason why that failed.
   *
   * @param problem for example "is a whole number (1), expected a string"; empty if there is none
   * @param remedy what to write instead
   */
  public record Reading(Optional<Setting> setting, String problem, String remedy) {
    static Reading of(Setting setting) {
      return new Reading(Optional.of(setting), "", "");
    }

    /** Returns the setting. If there is a problem, reports it for {@code key}. */
    public Optional<Setting> in(YamlFields fields, String key) {
      if (setting.isEmpty()) {
        fields.problem(key, problem, remedy);
      }
      return setting;
    }

    static Reading bad(String problem, String remedy) {
      return new Reading(Optional.empty(), problem, remedy);
    }
  }
}
