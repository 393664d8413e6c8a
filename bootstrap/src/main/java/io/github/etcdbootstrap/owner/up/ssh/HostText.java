package io.github.etcdbootstrap.owner.up.ssh;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.EnumSet;
import java.util.Set;

/**
 * Cleans all that a host prints, where it enters this machine. No later message has to care about
 * control characters.
 */
public final class HostText {
  /** These scripts print files and their names, in which each byte counts. Their parsers clean. */
  private static final Set<HostScript> PRINTING_FILES =
      EnumSet.of(HostScript.FILE, HostScript.KEYS, HostScript.LOOK, HostScript.PACK_SETTINGS);

  private HostText() {}

  /** Returns the outcome of a call. The output of one that has failed may become a message. */
  @CheckReturnValue
  public static Commands.Outcome of(HostCall call, Commands.Outcome raw) {
    boolean isData = raw.succeeded() && PRINTING_FILES.contains(call.script());
    String out = isData ? raw.out() : SafeText.printable(raw.out());
    return new Commands.Outcome(raw.command(), raw.exit(), out, SafeText.printable(raw.err()));
  }

  /** Returns a listener that passes clean lines on. */
  public static OutputListener before(OutputListener listener) {
    return new OutputListener(
        line -> listener.out().accept(line(line)), line -> listener.err().accept(line(line)));
  }

  private static String line(String line) {
    return SafeText.printable(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
  }
}
