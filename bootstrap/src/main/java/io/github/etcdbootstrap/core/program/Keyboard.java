package io.github.etcdbootstrap.core.program;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/** Notices the key `q` on the terminal, without Enter. */
public final class Keyboard {
  /**
   * Prints the terminal's settings, and makes it pass on each key. A job in the background leaves
   * them alone, since the kernel would stop it: /proc has its process group and the terminal's.
   */
  private static final String LISTEN =
      """
      [ ! -r /proc/self/stat ] || awk '{ exit $5 != $8 }' /proc/self/stat || exit
      stty -g </dev/tty && stty -icanon -echo min 1 </dev/tty
      """;

  private final InputStream keys;
  private volatile Optional<String> settings = Optional.empty();
  private volatile boolean hasQuit;

  public Keyboard(InputStream keys) {
    this.keys = keys;
  }

  /** Starts to read keys. If the terminal cannot be set up for that, Ctrl-C still works. */
  public void listen() {
    settings = shell(LISTEN);
    if (settings.isPresent()) {
      Daemon.start("keys", this::read);
    }
  }

  public boolean hasQuit() {
    return hasQuit;
  }

  /** Gives the terminal its settings back. */
  public void restore() {
    settings.ifPresent(saved -> shell("stty " + Shell.quote(saved) + " </dev/tty"));
  }

  private void read() {
    try {
      int key;
      do {
        key = keys.read();
      } while (key >= 0 && Character.toLowerCase(key) != 'q');
      hasQuit = key >= 0;
    } catch (IOException terminalIsGone) {
      hasQuit = true;
    }
  }

  /** Runs a script that uses `stty`, and returns what it prints; empty if it prints nothing. */
  static Optional<String> shell(String script) {
    try {
      String out =
          Commands.ofUser(System.getenv()).run(Duration.ofSeconds(5), "sh", "-c", script).out();
      return Optional.of(out.strip()).filter(text -> !text.isEmpty());
    } catch (HostFailure e) {
      return Optional.empty();
    }
  }
}
