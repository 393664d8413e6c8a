package io.github.etcdbootstrap.core.model;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The upgrade to a minor version of etcd from the one before it. Clusters cannot skip a minor
 * version.
 *
 * @param to the first release of the new minor version
 * @param floor the version that every member must have before the upgrade (etcd's upgrade guides)
 */
public record MinorStep(EtcdVersion to, EtcdVersion floor) {
  /** The last day on which etcd 3.5 is maintained, as far as its maintainers have announced. */
  public static final LocalDate END_OF_3_5 = LocalDate.of(2027, 7, 8);

  private static final List<MinorStep> ALL =
      List.of(
          new MinorStep(new EtcdVersion(3, 6, 0), new EtcdVersion(3, 5, 32)),
          new MinorStep(new EtcdVersion(3, 7, 0), new EtcdVersion(3, 6, 11)));

  /** Returns the upgrade to this minor version; empty for the first one, and for unknown ones. */
  public static Optional<MinorStep> into(EtcdVersion version) {
    return ALL.stream().filter(step -> step.to.isOfSameMinor(version)).findFirst();
  }

  /**
   * Returns whether members may run these two versions at the same time, while a cluster changes
   * from one to the other. It makes no difference which of them is the new one.
   */
  public static boolean isSafe(EtcdVersion one, EtcdVersion other) {
    EtcdVersion lower = one.compareTo(other) < 0 ? one : other;
    EtcdVersion higher = lower.equals(one) ? other : one;
    return lower.isOfSameMinor(higher)
        || into(higher).filter(step -> step.floor.compareTo(lower) <= 0).isPresent();
  }

  /** Returns the oldest release of each minor version from which the next one can be reached. */
  public static Stream<EtcdVersion> floors() {
    return ALL.stream().map(MinorStep::floor);
  }

  /** Returns the first release that this program can run of each minor version. */
  public static List<EtcdVersion> firstReleases() {
    return Stream.concat(Stream.of(EtcdVersion.DEFAULT), ALL.stream().map(MinorStep::to)).toList();
  }

  /**
   * Lists the minor versions that this program can run.
   *
   * @param last the word before the last one, such as `or`
   */
  public static String known(String last) {
    List<String> series = firstReleases().stream().map(EtcdVersion::series).toList();
    int end = series.size() - 1;
    return "%s %s %s".formatted(String.join(", ", series.subList(0, end)), last, series.get(end));
  }

  /** Returns whether this program can run this version. */
  public static boolean isKnown(EtcdVersion version) {
    return version.isOfSameMinor(EtcdVersion.DEFAULT) || into(version).isPresent();
  }
}
