package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;

/**
 * The file that tells a host the owner's time zone, for the copies in the night and the messages in
 * the morning. A host without it uses its own zone, which is usually UTC.
 *
 * @param offset the distance from UTC. Summer time is left out, so that the file does not change
 *     twice a year
 */
public record OwnersTimeZone(Duration offset) {
  private static final HostPath FILE = HostPath.of("/etc/etcd-bootstrap/time-zone");

  public static OwnersTimeZone ofThisMachine() {
    return new OwnersTimeZone(Duration.ofMillis(TimeZone.getDefault().getRawOffset()));
  }

  /** The variable TZ counts westwards. */
  NodeFile file() {
    long minutes = offset.abs().toMinutes();
    return new NodeFile(
        FILE,
        Content.of(
            String.format(
                Locale.ROOT,
                "UTC%s%d:%02d\n",
                offset.isNegative() ? "+" : "-",
                minutes / 60,
                minutes % 60)),
        Ownership.root(0644));
  }

  public boolean isMissingOn(ReachedHost host) {
    return (!offset.isZero() || host.report().sums().containsKey(FILE))
        && !host.report().has(file());
  }

  /** Sends the file, unless the host has it or does not need it. */
  public void sendTo(ReachedHost host) {
    if (isMissingOn(host)) {
      host.receive(List.of(file()));
    }
  }
}
