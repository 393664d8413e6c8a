package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metrics of etcd in a host's report. All are empty, false or zero if it does not answer.
 *
 * @param clusterVersion the minor version on which all members agree
 * @param revision the revision of the member's data, as in the names of snapshots
 */
public record EtcdMetrics(
    boolean answers,
    Optional<EtcdVersion> version,
    Optional<EtcdVersion> clusterVersion,
    boolean hasLeader,
    boolean isLeader,
    boolean isLearner,
    DatabaseSize database,
    long revision) {
  /** Matches a name with a number such as 2.4576e+07. */
  private static final Pattern NUMBER =
      Pattern.compile("etcd_(\\w+) (\\d{1,20}(\\.\\d+)?(e\\+\\d{1,2})?)");

  /** Matches a line such as `etcd_server_version{server_version="3.5.2"} 1`. */
  private static final Pattern VERSION =
      Pattern.compile("etcd_(server|cluster)_version\\{\\w+=\"([^\"]*)\"} 1");

  public static EtcdMetrics parse(List<String> lines) {
    Map<String, Long> numbers = new HashMap<>();
    Map<String, String> versions = new HashMap<>();
    for (String line : lines.stream().filter(any -> any.startsWith("etcd_")).toList()) {
      Matcher number = NUMBER.matcher(line);
      Matcher version = VERSION.matcher(line);
      if (number.matches()) {
        numbers.putIfAbsent(number.group(1), new BigDecimal(number.group(2)).longValue());
      } else if (version.matches()) {
        versions.putIfAbsent(version.group(1), version.group(2));
      }
    }
    return new EtcdMetrics(
        !numbers.isEmpty(),
        Optional.ofNullable(versions.get("server")).flatMap(EtcdVersion::read),
        Optional.ofNullable(versions.get("cluster"))
            .flatMap(minor -> EtcdVersion.read(minor + ".0")),
        numbers.getOrDefault("server_has_leader", 0L) == 1,
        numbers.getOrDefault("server_is_leader", 0L) == 1,
        numbers.getOrDefault("server_is_learner", 0L) == 1,
        new DatabaseSize(
            numbers.getOrDefault("mvcc_db_total_size_in_bytes", 0L),
            numbers.getOrDefault("mvcc_db_total_size_in_use_in_bytes", 0L)),
        numbers.getOrDefault("debugging_mvcc_current_revision", 0L));
  }

  /**
   * Returns true if this etcd is newer than the version of its cluster. That is the case while
   * another member runs an earlier minor version, or during a downgrade.
   */
  public boolean isAheadOfItsCluster() {
    return clusterVersion.flatMap(cluster -> version.filter(cluster::isOfEarlierMinor)).isPresent();
  }
}
