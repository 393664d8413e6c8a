package io.github.etcdbootstrap.core.port;

import java.util.Optional;

/**
 * A hash of one voting member's data, at a revision that all the members have.
 *
 * @param value empty if the member returned none
 * @param why the reason, if it returned none
 * @param canRetry whether another attempt may succeed, because the revision was already compacted
 *     away or had not arrived yet
 */
public record DataHash(
    String member, String version, Optional<Value> value, String why, boolean canRetry) {

  /**
   * The hash itself. Two hashes are only comparable if both members have compacted their old values
   * up to the same revision.
   *
   * @param compacted the revision up to which old values were removed
   * @param behind whether the member lacks a revision that another one has, although it has
   *     received everything that was committed
   */
  public record Value(long compacted, int hash, boolean behind) {
    @Override
    public String toString() {
      return "%08x (compacted to %d)%s"
          .formatted(hash, compacted, behind ? ", lacks the newest revision" : "");
    }
  }

  public static DataHash of(String member, String version, Value value) {
    return new DataHash(member, version, Optional.of(value), "", false);
  }

  public static DataHash none(String member, String why) {
    return new DataHash(member, "", Optional.empty(), why, false);
  }

  public static DataHash retryable(String member, String version, String why) {
    return new DataHash(member, version, Optional.empty(), why, true);
  }
}
