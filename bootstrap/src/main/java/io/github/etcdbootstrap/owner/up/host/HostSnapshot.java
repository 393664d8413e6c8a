package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.FileNameTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A snapshot on a host, or a copy of one on this machine.
 *
 * @param stem the file name without `.db`; it ends with the time
 * @param revision the revision of its data, a number that grows with each write; may be unknown,
 *     and is empty then
 * @param birth the token of its cluster's birth, or an empty text
 * @param bytes the size of the file
 * @param hasToken true if the K3s token was saved beside it
 */
public record HostSnapshot(
    String stem, String revision, String birth, long bytes, boolean hasToken) {
  public static final String DATABASE = ".db";

  /** The first word in the name of a backup that the owner has saved on this machine. */
  public static final String MANUAL = "manual";

  private static final Pattern LINE =
      Pattern.compile(
          "([a-z0-9]+-\\d{8}T\\d{6}Z)\\.db(?: (\\d{1,18}) (yes|no)(?= |$))? ?(\\d{0,18}) ?(.*)");

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** How far a snapshot may be in the future because clocks differ. */
  private static final Duration SKEW = Duration.ofDays(1);

  public HostSnapshot {
    revision = revision.matches("\\d{1,18}") ? revision : "";
  }

  /** Reads a line of the script `look`: the file name, size, token, revision and birth. */
  public static Optional<HostSnapshot> read(String line) {
    Matcher matcher = LINE.matcher(line);
    return matcher.matches() && FileNameTime.of(matcher.group(1)).isPresent()
        ? Optional.of(
            new HostSnapshot(
                matcher.group(1),
                matcher.group(4),
                matcher.group(5),
                Optional.ofNullable(matcher.group(2)).map(Long::parseLong).orElse(0L),
                "yes".equals(matcher.group(3))))
        : Optional.empty();
  }

  /** Returns a text that all copies of this snapshot have in common. */
  public String key() {
    return String.join(" ", stem, revision, birth);
  }

  public String file() {
    return stem + DATABASE;
  }

  /** Returns false for snapshots that were only made before a change, to undo it. */
  public boolean isBackup() {
    return stem.startsWith("scheduled-") || stem.startsWith("saved-") || isManual();
  }

  /** Returns true if only the owner deletes it. */
  public boolean isManual() {
    return stem.startsWith(MANUAL + "-");
  }

  /** The time at which it was made, by the clock of its host. */
  public Instant taken() {
    return FileNameTime.of(stem).orElseThrow();
  }

  /** Formats a time for the name of a snapshot. */
  public static String timestamp(Instant when) {
    return STAMP.format(when);
  }

  /**
   * Sorts the snapshots of one cluster by their revision, and then by their time. A time in the
   * future is wrong, and counts as the oldest.
   */
  public static Comparator<HostSnapshot> oldestDataFirst(Instant now) {
    return Comparator.comparingLong(HostSnapshot::revisionNumber)
        .thenComparing(s -> s.plausibleTime(now));
  }

  private Instant plausibleTime(Instant now) {
    return taken().isAfter(now.plus(SKEW)) ? Instant.MIN : taken();
  }

  /**
   * Sorts snapshots by cluster and age. The current cluster comes before those that were given up.
   *
   * @param birth the token of the current cluster's birth
   */
  public static List<HostSnapshot> newestFirst(List<HostSnapshot> all, String birth, Instant now) {
    Map<String, Instant> last = new HashMap<>();
    for (HostSnapshot one : all) {
      Instant taken = one.birth.equals(birth) ? Instant.MAX : one.plausibleTime(now);
      last.merge(one.birth, taken, (first, other) -> first.isAfter(other) ? first : other);
    }
    Function<HostSnapshot, Instant> ofCluster = s -> last.get(s.birth);
    return all.stream()
        .sorted(
            Comparator.comparing(ofCluster)
                .thenComparing(HostSnapshot::birth)
                .thenComparingLong(one -> one.likelyRevision(all, now))
                .thenComparing(one -> one.plausibleTime(now))
                .reversed())
        .toList();
  }

  /**
   * Cron notes the revision of some snapshots only later. Their data is as new as any that was
   * saved before.
   */
  private long likelyRevision(List<HostSnapshot> all, Instant now) {
    if (!revision.isEmpty()) {
      return revisionNumber();
    }
    return all.stream()
        .filter(other -> other.birth.equals(birth) && other.taken().isBefore(plausibleTime(now)))
        .mapToLong(HostSnapshot::revisionNumber)
        .max()
        .orElse(-1);
  }

  /** Returns true if its data is of this cluster, and newer than a member with this revision. */
  public boolean isNewerThan(String ofBirth, long dataRevision) {
    return birth.equals(ofBirth) && dataRevision > 0 && revisionNumber() > dataRevision;
  }

  private long revisionNumber() {
    return revision.isEmpty() ? -1 : Long.parseLong(revision);
  }
}
