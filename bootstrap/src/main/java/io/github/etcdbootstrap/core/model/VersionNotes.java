package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Known bugs of an etcd version that can lose data or mislead K3s, and the versions that fix them
 * (etcd's CHANGELOG-3.5 and CHANGELOG-3.6).
 *
 * @param warnings the full descriptions
 * @param summary the main reason for an update, in one line, for commands that are about something
 *     else
 */
public record VersionNotes(List<Remedy> warnings, Optional<Remedy> summary) {
  public static final VersionNotes NONE = new VersionNotes(List.of(), Optional.empty());

  /** The first version that does not need the extra checks for diverging data. */
  private static final EtcdVersion CHECKED_BELOW = new EtcdVersion(3, 5, 5);

  private static final String INITIAL_CHECK = "experimental-initial-corrupt-check";
  private static final String CHECK_TIME = "experimental-corrupt-check-time";

  /**
   * The time between two checks: 4 hours, in nanoseconds. Each check reads all data, and etcd's
   * guide recommends "a couple of hours".
   */
  private static final String PERIOD = "14400000000000";

  private static final EtcdVersion FIRST_PROMOTING = new EtcdVersion(3, 5, 1);

  /**
   * The first version that reports the progress of watches to K3s. kube-apiserver does not ask
   * older ones (feature_support_checker.go there).
   */
  private static final EtcdVersion FIRST_FOR_K3S = new EtcdVersion(3, 5, 13);

  private static final int MOST = Integer.MAX_VALUE;

  private static final List<Bug> LOSSES =
      List.of(
          bug(
              "3.5.3",
              1,
              MOST,
              "a member that is killed under load can end up with different data"),
          bug("3.5.5", 1, 1, "a single member can lose acknowledged writes"),
          bug("3.5.5", 1, MOST, "a member may not start after an alarm request and a power cut"),
          bug("3.5.14", 1, MOST, "a power cut during a compaction can undo changes on a member"),
          bug("3.5.17", 1, MOST, "a failed write can be partly applied"),
          bug("3.5.23 3.6.5", 2, MOST, "`etcdctl defrag` can damage a member that is catching up"),
          bug("3.6.4", 2, MOST, "a member may not start after another one was replaced"),
          // 3.5 has it too, until 3.5.35, whose checksum is not known yet.
          bug("3.6.15", 2, MOST, "a member may not start after a power cut while it catches up"));

  private static final List<Bug> MISTAKES =
      List.of(
          bug("3.5.13", 1, MOST, "the progress of a watch is not reported reliably"),
          bug("3.5.13", 2, MOST, "keys with a lease can vanish while the leader's disk hangs"),
          bug("3.5.18", 1, MOST, "a deletion can be missed around a compaction"),
          bug("3.5.22 3.6.2", 1, MOST, "a watch for future changes can report old ones"),
          bug("3.5.28 3.6.9", 2, MOST, "a read can be outdated after a change of leader"));

  /**
   * A bug that affects clusters of a certain size.
   *
   * @param fixedIn the first release without it, for each minor version that has ever had it
   * @param fewest the smallest number of members that is affected
   * @param most the largest number of members that is affected
   */
  private record Bug(List<EtcdVersion> fixedIn, int fewest, int most, String what) {
    /** Returns the release that fixes this bug of a version; empty if it is not affected. */
    Optional<EtcdVersion> fix(EtcdVersion version, int members) {
      return fixedIn.stream()
          .filter(any -> fewest <= members && members <= most)
          .filter(fixed -> fixed.isOfSameMinor(version) && version.compareTo(fixed) < 0)
          .findFirst();
    }
  }

  private static Bug bug(String fixedIn, int fewest, int most, String what) {
    return new Bug(
        Stream.of(fixedIn.split(" ")).map(EtcdVersion::parse).toList(), fewest, most, what);
  }

  /**
   * Returns the notes for {@code version}.
   *
   * @param goal the recommended version
   * @param upgrade how the reader gets there
   */
  public static VersionNotes of(
      EtcdVersion version, int members, EtcdVersion goal, Remedy upgrade) {
    Map<String, Optional<String>> notes = new LinkedHashMap<>();
    notes.put("fixes bugs that can lose data", bugs("lose data", LOSSES, version, members));
    notes.put(
        "fixes bugs that mislead its clients",
        bugs("mislead its clients", MISTAKES, version, members));
    notes.values().removeIf(Optional::isEmpty);
    List<Remedy> warnings = new ArrayList<>();
    notes
        .values()
        .forEach(
            bugs -> warnings.add(Remedy.of("%s; to upgrade, %s", bugs.orElseThrow(), upgrade)));
    promotions(version, members).map(Remedy::of).ifPresent(warnings::add);
    return new VersionNotes(
        warnings,
        notes.keySet().stream()
            .findFirst()
            .map(what -> Remedy.of("%s %s; %s", goal, what, upgrade)));
  }

  /** Returns whether a bug of this version can lose data in a cluster of this size. */
  public static boolean canLoseData(EtcdVersion version, int members) {
    return LOSSES.stream().anyMatch(bug -> bug.fix(version, members).isPresent());
  }

  private static Optional<String> bugs(
      String effect, List<Bug> all, EtcdVersion version, int members) {
    List<String> bugs =
        all.stream()
            .flatMap(
                bug ->
                    bug.fix(version, members).stream()
                        .map(fixed -> "%s (fixed in %s)".formatted(bug.what(), fixed)))
            .toList();
    return bugs.isEmpty()
        ? Optional.empty()
        : Optional.of("etcd %s can %s: %s".formatted(version, effect, String.join("; ", bugs)));
  }

  /**
   * Returns a warning to show before K3s is installed. K3s itself only checks the version when it
   * starts.
   */
  public static Optional<Remedy> beforeK3s(EtcdVersion version, Remedy upgrade) {
    return Optional.of(
            Remedy.of(
                "etcd %s is too old for K3s: some programs will fail with `RequestWatchProgress is disabled`. Upgrade it before you install K3s: %s",
                version, upgrade))
        .filter(any -> version.compareTo(FIRST_FOR_K3S) < 0);
  }

  /**
   * Warns about a bug that makes the upgrade to 3.6 fail. It affects every cluster in which a
   * member was ever added.
   */
  private static Optional<String> promotions(EtcdVersion version, int members) {
    boolean forgets =
        version.compareTo(FIRST_PROMOTING) >= 0 && version.compareTo(new EtcdVersion(3, 5, 20)) < 0;
    EtcdVersion beforeNext = MinorStep.into(new EtcdVersion(3, 6, 0)).orElseThrow().floor();
    return forgets && members > 1
        ? Optional.of(
            ("etcd %s can forget that a new member became a voter (fixed in 3.5.20): before 3.6,"
                    + " every member must have run %s or later")
                .formatted(version, beforeNext))
        : Optional.empty();
  }

  /**
   * Adds the checks for diverging data that etcd's maintainers recommend, unless the owner has set
   * them.
   */
  public static List<Setting> withChecks(EtcdVersion version, List<Setting> settings) {
    Stream<Setting> checks =
        Stream.of(
                Setting.bool(INITIAL_CHECK, true),
                new Setting(CHECK_TIME, Setting.Type.NANOSECONDS, List.of(PERIOD)))
            .filter(check -> version.compareTo(CHECKED_BELOW) < 0)
            .filter(check -> settings.stream().noneMatch(s -> s.key().equals(check.key())));
    return Stream.concat(settings.stream(), checks).toList();
  }
}
