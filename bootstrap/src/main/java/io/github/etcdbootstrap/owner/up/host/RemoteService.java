package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;

/** Starts and stops the OpenRC services of a host. */
public record RemoteService(ReachedHost host) {
  /** An etcd without a quorum takes up to a minute to stop, and a card may be slow. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * OpenRC refuses a command while another one is running for the same service, such as one that an
   * interrupted run left.
   */
  private static final String RETRY =
      """
      left=120
      until said=$(rc-service %s 2>&1); do
        left=$((left - 1))
        [ $left -gt 0 ] || { echo "$said" >&2; exit 1; }
        sleep 1
      done
      """;

  /**
   * The shell lines that stop a K3s server and wait until its process has ended. OpenRC reports
   * success after 5 s and leaves a slower process running, which can still write to etcd. It is
   * killed after a minute: K3s has no data of its own to lose.
   */
  public static final String STOP_K3S =
      command("k3s stop")
          + """
          waited=0
          while grep -qsx k3s-server /proc/[0-9]*/comm; do
            [ $waited -lt 60 ] || killall -KILL k3s-server 2>/dev/null
            [ $waited -lt 90 ] || { echo "the process k3s-server cannot be killed" >&2; exit 1; }
            waited=$((waited + 1))
            sleep 1
          done
          """;

  /** Returns the shell lines that run `rc-service` with these arguments until it succeeds. */
  public static String command(String arguments) {
    return RETRY.formatted(arguments);
  }

  /**
   * Runs shell lines that contain a {@link #command}.
   *
   * @throws io.github.etcdbootstrap.core.port.HostFailure if they fail
   */
  public void run(String lines, String failure) {
    host.requireSuccess(
        host.remote().run(TIMEOUT, "sh -c " + Shell.quote(lines)),
        failure,
        "fix that there, then run it again: it continues from here");
  }
}
