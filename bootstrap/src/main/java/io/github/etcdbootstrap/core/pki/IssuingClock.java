package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Instant;

/**
 * Checks that the clock is plausible before certificates are issued: a wrong date would stay in
 * them for years.
 */
public final class IssuingClock {
  /** No real date is this late, but a clock that was reset or mistyped may be. */
  private static final Instant LATEST = Instant.parse("2100-01-01T00:00:00Z");

  private IssuingClock() {}

  /**
   * Returns the time.
   *
   * @throws RefusedChange if it cannot be right
   */
  public static Instant now(Clock clock) {
    Instant now = clock.now();
    if (now.isBefore(clock.earliest())) {
      throw refused("behind: it says %s, but etcd-bootstrap was built %s", now, clock.earliest());
    } else if (!now.isBefore(LATEST)) {
      throw refused("far ahead: it says %s, which is after %s", now, LATEST);
    }
    return now;
  }

  private static RefusedChange refused(String problem, Instant now, Instant bound) {
    return new RefusedChange(
        Refusal.mayPass(
            "no certificate was issued: this machine's clock is "
                + problem.formatted(TimeFormat.utc(now), TimeFormat.utc(bound)),
            "set the clock: start chronyd or ntpd, or use `date -u -s`",
            "then run again"));
  }
}
