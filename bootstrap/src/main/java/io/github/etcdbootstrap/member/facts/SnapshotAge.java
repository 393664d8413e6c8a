package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Age;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The age of the newest snapshot that cron took on this host. Snapshots with a future date are
 * ignored.
 *
 * @param newest when it was taken; empty if there is none
 * @param late whether the last two are missing
 * @param trouble what keeps cron from taking or copying snapshots
 * @param words all of it in one line, for people
 */
public record SnapshotAge(
    Optional<Instant> newest, boolean late, Optional<String> trouble, String words) {
  /** The words before the name of a damaged snapshot. */
  public static final String DAMAGED = "a snapshot is damaged: ";

  /** Returns the names of the snapshots that cannot be read. It reads all of the newest. */
  public static List<String> damaged(Host host) {
    if (host.list(Layout.SNAPSHOTS).stream().noneMatch(Layout::isScheduledSnapshot)) {
      return List.of();
    }
    return host.runScript(Layout.SNAPSHOT_SCRIPT, "damaged");
  }

  /**
   * @param damaged the names of the snapshots that do not count
   */
  public static SnapshotAge look(Host host, NodeConfig config, List<String> damaged, Instant now) {
    SnapshotSchedule schedule = config.spec().snapshots();
    if (!schedule.isOn()) {
      return new SnapshotAge(
          Optional.empty(),
          false,
          Optional.empty(),
          "none are taken: cluster.yml has `snapshots: false`");
    }
    List<Instant> taken =
        host.list(Layout.SNAPSHOTS).stream()
            .filter(name -> Layout.isScheduledSnapshot(name) && !damaged.contains(name))
            .flatMap(name -> host.lastWrite(Layout.SNAPSHOTS.child(name)).stream())
            .map(Host.LastWrite::when)
            .sorted(Comparator.reverseOrder())
            .toList();
    Optional<Instant> newest = taken.stream().filter(when -> !when.isAfter(now)).findFirst();
    Instant since = newest.or(() -> begun(host)).orElse(now);
    boolean late = since.plus(schedule.every().multipliedBy(2)).isBefore(now);
    String words;
    if (newest.isPresent()) {
      words = "the newest is from " + words(newest.get(), now);
    } else if (!taken.isEmpty()) {
      words = "the time of the newest is unknown";
    } else if (!damaged.isEmpty()) {
      words = "none can be read";
    } else {
      words =
          late
              ? "none since " + TimeFormat.utc(since)
              : "none yet, the first is taken within an hour";
    }
    if (!taken.isEmpty() && taken.get(0).isAfter(now)) {
      words +=
          "; one is dated %s: the clock was wrong then, or is now"
              .formatted(TimeFormat.utc(taken.get(0)));
    }
    Optional<String> trouble =
        host.look(Layout.SNAPSHOT_TROUBLE)
            .content()
            .map(Content::text)
            .map(String::strip)
            .or(() -> damaged.stream().findFirst().map(DAMAGED::concat));
    words += trouble.map(text -> "; " + text).orElse("");
    return new SnapshotAge(newest, late, trouble, words);
  }

  /**
   * Returns when snapshots were set up here. On a baked card the script is older than the
   * installation.
   */
  private static Optional<Instant> begun(Host host) {
    return Stream.of(Layout.SNAPSHOT_SCRIPT, Layout.INSTALL)
        .flatMap(file -> host.lastWrite(file).stream())
        .map(Host.LastWrite::when)
        .max(Comparator.naturalOrder());
  }

  /** Returns how to find out why snapshots are late. */
  public String remedy() {
    return "check that cron runs (rc-service crond status), and what this prints: sh -x %s"
        .formatted(Layout.SNAPSHOT_SCRIPT);
  }

  public static String words(Instant taken, Instant now) {
    return TimeFormat.utc(taken) + ", " + age(taken, now);
  }

  public static String age(Instant taken, Instant now) {
    Duration age = Duration.between(taken, now);
    return (age.toHours() < 1 ? "less than an hour" : Age.of(age)) + " ago";
  }
}
