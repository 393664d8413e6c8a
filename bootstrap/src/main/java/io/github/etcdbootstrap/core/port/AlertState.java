package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.util.Optional;

/**
 * The state of the alerts that this host sends when the cluster fails.
 *
 * @param on whether the seed names an address to send alerts to
 * @param trouble why the last message could not be sent, if it could not
 * @param summary the state in one line
 */
public record AlertState(boolean on, Optional<String> trouble, String summary) {
  /** Sends a test message, or prints why that is not possible. */
  public static final String TRY = Layout.ALERT_SCRIPT + " try";

  /**
   * Reads the state of this host's alerts.
   *
   * @param isOn whether the seed names an address to send alerts to
   */
  public static AlertState read(Host host, boolean isOn) {
    if (!isOn) {
      return new AlertState(
          false, Optional.empty(), "none are set up: the seed has no file `alert`");
    }
    Optional<String> trouble = line(host, Layout.ALERT_UNSENT);
    String summary =
        trouble
            .map(why -> "the last message could not be sent: " + why)
            .or(
                () ->
                    line(host, Layout.ALERT_SENT)
                        .map(when -> "the last message was sent at " + TimeFormat.utc(when)))
            .orElse("this host has sent no message since it was booted");
    return new AlertState(true, trouble, summary);
  }

  private static Optional<String> line(Host host, HostPath file) {
    return host.look(file).content().map(Content::text).map(String::strip);
  }
}
