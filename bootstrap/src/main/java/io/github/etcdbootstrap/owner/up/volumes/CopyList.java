package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The copies that one node has made.
 *
 * @param failed the stores that gave no whole list, with the reason. They may have further copies
 */
record CopyList(List<VolumeCopy> all, Map<String, String> failed) {
  static final CopyList NONE = new CopyList(List.of(), Map.of());

  /** A copy of this age is not last night's. */
  private static final Duration OLD = Duration.ofDays(2);

  private static final String ALL_STORES = "";

  /** Returns the list of a node for which no store could be asked. */
  static CopyList unknown(String reason) {
    return new CopyList(List.of(), Map.of(ALL_STORES, reason));
  }

  /**
   * Returns each of these copies once, the best first: good ones before unfrozen ones, and newer
   * ones before older ones. A date in the future says nothing about the age, so it comes last.
   */
  List<VolumeCopy> ranked(Predicate<VolumeCopy> wanted, Instant now) {
    return all.stream()
        .filter(wanted)
        .filter(copy -> sources(copy).get(0).equals(copy))
        .sorted(
            Comparator.comparing(VolumeCopy::isGood)
                .thenComparing(VolumeCopy::isComplete)
                .thenComparing(copy -> !VolumeCopy.isInFuture(copy.taken(), now))
                .thenComparing(VolumeCopy::taken)
                .reversed())
        .toList();
  }

  /** Returns this copy in each store that has it. */
  List<VolumeCopy> sources(VolumeCopy copy) {
    return all.stream().filter(copy::isSameAs).toList();
  }

  /** Names the stores that failed, with their reasons. */
  String failures() {
    if (failed.containsKey(ALL_STORES)) {
      return "no store can be read: " + failed.get(ALL_STORES);
    }
    return failed.entrySet().stream()
        .map(store -> "the store %s cannot be read: %s".formatted(store.getKey(), store.getValue()))
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns the time of the newest good copy of a volume that its node has reported. Older reports
   * name only the claim, so that time may belong to an earlier volume of it.
   */
  Optional<Instant> reported(K3sNode node, LocalVolume volume, Instant now) {
    return node.copies().volumes().stream()
        .filter(row -> row.claim().equals(volume.claim()))
        .flatMap(row -> row.good().stream())
        .filter(time -> !VolumeCopy.isInFuture(time, now))
        .filter(time -> hasCopyAt(time, volume, true) || !hasCopyAt(time, volume, false))
        .findFirst();
  }

  private boolean hasCopyAt(Instant time, LocalVolume volume, boolean isOwn) {
    return all.stream()
        .filter(copy -> copy.isOf(volume.claim()) && copy.taken().equals(time))
        .anyMatch(copy -> copy.isOf(volume) == isOwn);
  }

  /**
   * Returns why the best copy in this list may not be the newest good one; empty if it is.
   *
   * @param reported see {@link #reported}
   */
  Optional<String> doubt(VolumeCopy best, Optional<Instant> reported, Instant now) {
    if (!best.isComplete()) {
      return Optional.of("no complete copy was found");
    } else if (reported.filter(time -> !best.isGood() || time.isAfter(best.taken())).isPresent()) {
      return Optional.of(notFound(reported.get()));
    }
    boolean isConfirmed = reported.filter(best.taken()::equals).isPresent();
    return failed.isEmpty() || isConfirmed || best.taken().isAfter(now.minus(OLD))
        ? Optional.empty()
        : Optional.of("there may be a newer copy; " + failures());
  }

  /** Says that a copy which was reported is not in this list. */
  String notFound(Instant reported) {
    return "its copy of %s is in no store that answers%s"
        .formatted(TimeFormat.date(reported), failed.isEmpty() ? "" : "; " + failures());
  }
}
