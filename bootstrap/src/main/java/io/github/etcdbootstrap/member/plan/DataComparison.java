package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the data of all members. etcd starts even if a bit in a value has flipped, and does not
 * report it unless its corruption checks are on.
 *
 * @param words the result in one line
 * @param odd the members whose data differs from that of a majority
 * @param hashes the hash of each member, if they differ
 * @param commands what to do if they differ
 * @param unchecked the members that a known verdict leaves out
 */
public record DataComparison(
    Verdict verdict,
    String words,
    List<String> odd,
    List<String> hashes,
    List<Remedy> commands,
    List<String> unchecked) {
  private static final int ROUNDS = 5;
  private static final Duration BETWEEN = Duration.ofSeconds(1);

  /** The beginning of each result. */
  public static final String TITLE = "data: ";

  public enum Verdict {
    SAME,
    DIFFERENT,
    /** Too few members returned a hash, or the hashes cannot be compared. */
    UNKNOWN
  }

  /**
   * Asks all members for a hash of their data, and asks again if a compaction got in the way. A
   * difference only counts if it shows twice in a row, since a compaction that is still running can
   * cause one too.
   */
  public static DataComparison compare(Cluster cluster, Clock clock) {
    DataComparison last = of(cluster.hashes());
    for (int round = 1; round < ROUNDS && last.mayChange(round); round++) {
      clock.sleep(BETWEEN);
      DataComparison now = of(cluster.hashes());
      if (now.verdict == Verdict.DIFFERENT && last.verdict == Verdict.DIFFERENT) {
        return now;
      }
      last = now;
    }
    return last.verdict == Verdict.DIFFERENT
        ? unknown("their hashes differ only at times: a compaction may be running", last.hashes)
        : last;
  }

  /** Members that have not answered get a second chance, since a busy Pi may miss the timeout. */
  private boolean mayChange(int round) {
    return verdict == Verdict.DIFFERENT
        || verdict == Verdict.UNKNOWN && (round == 1 || !hashes.isEmpty());
  }

  /** Returns whether the data of these members was compared, as far as they are still members. */
  public boolean covers(Predicate<String> members) {
    return verdict != Verdict.UNKNOWN && unchecked.stream().noneMatch(members);
  }

  static DataComparison of(List<DataHash> all) {
    Map<DataHash.Value, List<String>> groups = groups(all);
    long comparable = all.stream().filter(h -> h.value().isPresent() || h.canRetry()).count();
    boolean moved = all.stream().anyMatch(DataHash::canRetry);
    boolean comparableRevisions =
        groups.keySet().stream().map(v -> v.compacted()).distinct().count() == 1;
    if (comparable < 2) {
      return unknown(missing(all), List.of());
    } else if (moved || !comparableRevisions) {
      return unknown("a compaction ran at the same time", hashes(all));
    } else if (groups.size() == 1) {
      String none = missing(all);
      return new DataComparison(
          Verdict.SAME,
          "data: the same in "
              + String.join(", ", groups.values().iterator().next())
              + (none.isEmpty() ? "" : " (not compared with " + none + ")"),
          List.of(),
          List.of(),
          List.of(),
          withoutHash(all));
    }
    Stream<DataHash> answers = all.stream().filter(h -> h.value().isPresent());
    return answers.map(DataHash::version).distinct().count() > 1
        ? unknown("their hashes differ, and so do their versions of etcd", List.of())
        : different(all, groups);
  }

  private static DataComparison different(
      List<DataHash> all, Map<DataHash.Value, List<String>> groups) {
    Optional<List<String>> most =
        groups.values().stream().filter(g -> 2 * g.size() > all.size()).findFirst();
    if (most.isEmpty()) {
      return new DataComparison(
          Verdict.DIFFERENT,
          "data: the members differ, and no majority agrees",
          List.of(),
          hashes(all),
          List.of(
              Remedy.of(
                  "it is unknown which data is right: save a copy of each"
                      + " (ETCDCTL_ENDPOINTS=https://ADDRESS:2379 etcdctl snapshot save FILE), and"
                      + " compare them"),
              Remedy.of(
                  "then, on the host whose data is wrong: rc-service etcd stop, move the folder `member` of its data aside, and run %s there",
                  Remedy.PROGRAM)),
          withoutHash(all));
    }
    List<String> odd =
        groups.values().stream()
            .filter(g -> g != most.get())
            .flatMap(List::stream)
            .sorted()
            .toList();
    String disarm =
        "if there is an alarm by now (etcdctl alarm list): %s   # on another host"
            .formatted(AlarmAdvice.DISARM);
    return new DataComparison(
        Verdict.DIFFERENT,
        "data: %s %s from %s"
            .formatted(
                String.join(", ", odd),
                odd.size() == 1 ? "differs" : "differ",
                String.join(", ", most.get())),
        odd,
        hashes(all),
        odd.stream().flatMap(m -> AlarmAdvice.replaceDamaged("on " + m, disarm).stream()).toList(),
        withoutHash(all));
  }

  private static Map<DataHash.Value, List<String>> groups(List<DataHash> all) {
    return all.stream()
        .filter(h -> h.value().isPresent())
        .collect(
            Collectors.groupingBy(
                h -> h.value().get(),
                () -> new TreeMap<>(Comparator.comparing(DataHash.Value::toString)),
                Collectors.mapping(DataHash::member, Collectors.toList())));
  }

  private static DataComparison unknown(String why, List<String> hashes) {
    return new DataComparison(
        Verdict.UNKNOWN, "data: not compared: " + why, List.of(), hashes, List.of(), List.of());
  }

  private static List<String> hashes(List<DataHash> all) {
    return all.stream()
        .map(h -> h.member() + ": " + h.value().map(v -> "hash " + v).orElse(h.why()))
        .toList();
  }

  private static String missing(List<DataHash> all) {
    return all.stream()
        .filter(h -> h.value().isEmpty() && !h.canRetry())
        .map(h -> h.member() + ": " + h.why())
        .collect(Collectors.joining("; "));
  }

  private static List<String> withoutHash(List<DataHash> all) {
    return all.stream().filter(hash -> hash.value().isEmpty()).map(DataHash::member).toList();
  }
}
