package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * How fast the disk with etcd's data writes, and what that means for etcd's settings.
 *
 * @param times the measured times of a flush; empty if they could not be measured
 * @param tooSlow whether etcd needs other settings or another disk
 * @param words one line for people: the verdict first, then the settings that are missing, if any
 */
public record DiskLatency(Optional<Host.FsyncTimes> times, boolean tooSlow, String words) {
  /** The time in which etcd's documentation wants 99 % of flushes to be done. */
  private static final Duration HEALTHY = Duration.ofMillis(10);

  /** Suggested intervals are multiples of this, in milliseconds. */
  private static final long STEP = 100;

  /** The election timeout should be this many heartbeats. */
  private static final int ELECTION = 10;

  /** etcd's default, in milliseconds. */
  private static final long DEFAULT_HEARTBEAT = 100;

  /** etcd's default, in milliseconds. */
  private static final long DEFAULT_ELECTION = 1000;

  /**
   * The longest heartbeat to suggest, in milliseconds. An election takes up to twice its timeout,
   * and K3s exits after ten seconds without a leader.
   */
  private static final long LONGEST_HEARTBEAT = 500;

  /** Measures the disk. A run does not fail if that is impossible: then the words say why. */
  public static DiskLatency measure(Host host, NodeConfig config) {
    try {
      return of(host.fsyncTimes(config.dataDir()), config);
    } catch (HostFailure e) {
      return new DiskLatency(Optional.empty(), false, "not measured: " + e.problem().cause());
    }
  }

  /** Returns the same with this trouble in place of the verdict. */
  public DiskLatency withTrouble(Problem trouble) {
    return new DiskLatency(times, tooSlow, trouble.cause());
  }

  static DiskLatency of(Host.FsyncTimes times, NodeConfig config) {
    Duration p99 = times.p99();
    String measured = "99 % of flushes within " + shown(p99);
    long heartbeat = milliseconds("heartbeat-interval", DEFAULT_HEARTBEAT, config);
    long election = milliseconds("election-timeout", DEFAULT_ELECTION, config);
    long needed = roundedUp(p99);
    boolean areSettingsEnough = heartbeat >= needed && election >= ELECTION * needed;
    if (areSettingsEnough) {
      String verdict =
          p99.compareTo(HEALTHY) < 0 ? "fast enough" : "fast enough with these settings";
      return new DiskLatency(Optional.of(times), false, verdict + ": " + measured);
    } else if (needed > LONGEST_HEARTBEAT) {
      return new DiskLatency(
          Optional.of(times),
          true,
          "too slow for any timeout that K3s outlasts: %s; use another card or disk"
              .formatted(measured));
    }
    long wanted = Math.min(Math.max(heartbeat, needed), LONGEST_HEARTBEAT);
    return new DiskLatency(
        Optional.of(times),
        true,
        ("too slow for these settings: %s; set in cluster.yml, for all members,"
                + " tuning: {heartbeat-interval: %d, election-timeout: %d}")
            .formatted(measured, wanted, ELECTION * wanted));
  }

  private static long roundedUp(Duration p99) {
    long steps = (p99.toNanos() - 1) / (STEP * 1_000_000) + 1;
    return steps * STEP;
  }

  private static long milliseconds(String key, long defaultValue, NodeConfig config) {
    return config.settings().stream()
        .filter(setting -> setting.key().equals(key))
        .map(setting -> Long.parseLong(setting.text()))
        .findFirst()
        .orElse(defaultValue);
  }

  private static String shown(Duration time) {
    double milliseconds = time.toNanos() / 1e6;
    return String.format(Locale.ROOT, milliseconds < 10 ? "%.1f ms" : "%.0f ms", milliseconds);
  }
}
