package io.github.etcdbootstrap.owner.up.ssh;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.util.List;
import java.util.Optional;

/** An open connection to a host. */
public interface RemoteHost {
  /** The exit code of a call whose answer was cut off. It has no output then. */
  int INCOMPLETE = -1;

  /**
   * Runs a script on the host as root.
   *
   * @throws HostFailure if the connection is lost, or after the timeout
   */
  @CheckReturnValue
  Commands.Outcome run(HostCall call);

  /**
   * Returns the beginning of a command line that runs a command as root on the host, such as `ssh
   * pi@192.168.7.11 doas`.
   */
  String rootCommand();

  /** Returns true if the user has to type a password on the host to become root. */
  boolean needsPassword();

  /**
   * Logs in over a new connection, which ends at once.
   *
   * @param identity the file of the key that ssh offers first, without its agent; empty if ssh
   *     chooses
   * @return the fingerprint of the key that the host accepted, or an empty text if this ssh does
   *     not name it; nothing if the owner logs in without a key
   * @throws HostFailure if the login fails
   */
  Optional<String> newLogin(Optional<String> identity);

  /** Returns the files in which ssh looks for a key for this host. Some may not exist. */
  List<String> identities();
}
