package io.github.etcdbootstrap.core.model;

import java.util.function.UnaryOperator;

/**
 * An upgrade of etcd that this program advises.
 *
 * @param first the version that all members have to run next, which may be the goal
 */
public record EtcdUpgrade(EtcdVersion first, EtcdVersion goal) {
  /** The newest known release of this minor version is the recommended one. */
  public static final EtcdVersion RECOMMENDED_SERIES = new EtcdVersion(3, 6, 0);

  /**
   * Returns the way to the recommended release.
   *
   * @param newest returns the newest known release of the same minor version
   */
  public static EtcdUpgrade from(EtcdVersion running, UnaryOperator<EtcdVersion> newest) {
    boolean isOfOlderSeries = running.isOfEarlierMinor(RECOMMENDED_SERIES);
    EtcdVersion goal = newest.apply(isOfOlderSeries ? RECOMMENDED_SERIES : running);
    return new EtcdUpgrade(MinorStep.isSafe(running, goal) ? goal : newest.apply(running), goal);
  }

  public static EtcdUpgrade to(EtcdVersion goal) {
    return new EtcdUpgrade(goal, goal);
  }

  /** Returns the first change to cluster.yml, which may have an `etcd:` already. */
  public String firstEdit() {
    return (first.equals(goal) ? "" : "first ")
        + "set `version: %s` under `etcd:`".formatted(first);
  }

  /** Returns the words for what follows the first version; empty if that is the goal. */
  public String rest() {
    return first.equals(goal) ? "" : "; once all members run that, do the same with " + goal;
  }
}
