package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.Content;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A script with its arguments, which is all that a host can be given to run.
 *
 * @param listener receives each line of the output while the script runs
 * @param file the file on this machine that gets the output, which may be large or binary. Only its
 *     owner can read it
 */
public record HostCall(
    HostScript script,
    List<String> arguments,
    Duration timeout,
    CommandInput input,
    OutputListener listener,
    Optional<String> file) {
  private static final long HEARTBEAT_MILLIS = 15_000;

  public HostCall within(Duration other) {
    return new HostCall(script, arguments, other, input, listener, file);
  }

  public HostCall withInput(CommandInput other) {
    return new HostCall(script, arguments, timeout, other, listener, file);
  }

  public HostCall withInput(Content content) {
    return withInput(stdin -> stdin.write(content.bytes()));
  }

  /**
   * Sends an empty line now and then, by which the script knows that this machine is still there.
   */
  public HostCall withHeartbeat() {
    return withInput(
        stdin -> {
          while (true) {
            stdin.write('\n');
            stdin.flush();
            Thread.sleep(HEARTBEAT_MILLIS);
          }
        });
  }

  public HostCall withListener(OutputListener other) {
    return new HostCall(script, arguments, timeout, input, other, file);
  }

  public HostCall into(String to) {
    return new HostCall(script, arguments, timeout, input, listener, Optional.of(to));
  }

  /** Returns whether this call changes nothing on the host. */
  public boolean onlyReads() {
    return script.onlyReads(arguments);
  }

  @Override
  public String toString() {
    return (script + " " + String.join(" ", arguments)).strip();
  }
}
