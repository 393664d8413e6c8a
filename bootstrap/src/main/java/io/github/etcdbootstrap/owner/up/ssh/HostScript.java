package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that this machine can run on a host. Most are shell scripts in `src/main/sh/ssh`, each
 * of which begins with a comment that says what it does. A line `# include NAME` stands for the
 * functions in the file `lib/NAME`. The others are installed on the host.
 *
 * <p>Each has a pattern for the first arguments with which it only reads. A plan can use no others.
 */
public enum HostScript {
  ADDRESS("is-free"),
  ADDRESS_CONFLICT(Reads.ALWAYS),
  ALERT(Layout.ALERT_SCRIPT, Reads.NEVER),
  ASK(Reads.NEVER),
  CARD(Reads.NEVER),
  DELETE_OLD_KEYS(Reads.NEVER),
  ETCDCTL("get|member list|endpoint"),
  ETCD_REASON(Reads.ALWAYS),
  FILE("read|print|exists|same|list"),
  GATE(Reads.ALWAYS),
  HOLD(Reads.NEVER),
  INSTALL(Reads.WITHOUT_ARGUMENTS),
  JAVA(Reads.NEVER),
  K3S("check"),
  K3S_DOWNLOAD(Reads.NEVER),
  K3S_FOLDER(Reads.ALWAYS),
  K3S_NEEDS(Layout.K3S_NEEDS, "check"),
  K3S_READY(SharedAddress.CHECK, Reads.ALWAYS),
  K3S_SERVICE(Reads.NEVER),
  K3S_SETTINGS(Reads.ALWAYS),
  K3S_TRIAL(Reads.NEVER),
  K3S_VERSION("file"),
  K3S_VOLUMES(Layout.RUNNER.parent().child("k3s-volumes"), "list"),
  KEEP_CONFIG(Reads.NEVER),
  KEYS("show"),
  KUBECTL("nodes|users|tokens"),
  LIST_TRUSTED_CAS(Reads.ALWAYS),
  LOCK(Reads.NEVER),
  LOOK(Reads.ALWAYS),
  NETWORK(Reads.ALWAYS),
  NODE("pods"),
  PACK_SETTINGS(Reads.ALWAYS),
  PODS(Reads.NEVER),
  PRINT_SEED(Reads.ALWAYS),
  PROGRAM("plan|verify|status"),
  REMOVE("volumes"),
  REPORT(Reads.ALWAYS),
  ROTATE(Reads.NEVER),
  SAVE_FILE(Reads.NEVER),
  SET_CLOCK(Reads.NEVER),
  SHUTDOWN(Reads.NEVER),
  SNAPSHOT(Reads.NEVER),
  STATUS(Reads.ALWAYS),
  STORED(Reads.ALWAYS),
  TAKE_DOWN(Reads.NEVER),
  UNPACK_FILES(Reads.NEVER),
  UNPACK_SETTINGS(Reads.NEVER),
  UPDATE("plan|copying"),
  VITALS(Reads.ALWAYS),
  VOLUME_FOLDERS("gaps|places|former"),
  VOLUME_STORE(Layout.RUNNER.parent().child("volume-store"), Reads.NEVER);

  private interface Reads {
    String ALWAYS = ".*";
    String NEVER = "(?!)";
    String WITHOUT_ARGUMENTS = "$";
  }

  private final Optional<HostPath> installed;
  private final String reading;

  HostScript(String reading) {
    this.installed = Optional.empty();
    this.reading = reading;
  }

  HostScript(HostPath installed, String reading) {
    this.installed = Optional.of(installed);
    this.reading = reading;
  }

  public HostCall call(String... arguments) {
    return call(List.of(arguments));
  }

  public HostCall call(String action, List<String> arguments) {
    return call(Stream.concat(Stream.of(action), arguments.stream()).toList());
  }

  /** Returns a call without input, and with a timeout of a minute. */
  public HostCall call(List<String> arguments) {

    return new HostCall(
        this,
        arguments,
        Duration.ofMinutes(1),
        CommandInput.NONE,
        OutputListener.NONE,
        Optional.empty());
  }

  /** Returns the file of a script that is installed on the host. */
  public Optional<HostPath> installed() {
    return installed;
  }

  /** Returns whether the host gets the text of this script at the start of its input. */
  boolean isTooLongForALine() {
    return this == LOOK || this == K3S || this == VITALS || this == PACK_SETTINGS;
  }

  /** Returns whether its output has the reason for a failure, and never a file's content. */
  boolean printsErrorsAsOutput() {
    return EnumSet.of(INSTALL, JAVA, K3S, K3S_DOWNLOAD, K3S_NEEDS, NODE, PROGRAM, ROTATE, UPDATE)
        .contains(this);
  }

  boolean onlyReads(List<String> arguments) {
    return String.join(" ", arguments).matches("(?s)(" + reading + ")( .*)?");
  }

  /** Returns the script as one line, which any login shell can run. */
  public String line(List<String> arguments) {
    return installed.map(HostPath::value).orElseGet(() -> "sh -c " + Shell.quote(text()) + " up")
        + quoted(arguments);
  }

  /** Returns the line for a host that reads the script from its input. */
  String readingLine(List<String> arguments) {
    return "sh -c 'exec sh -c \"$(dd bs=%d count=1 iflag=fullblock 2>/dev/null)\" up \"$@\"' up"
            .formatted(Content.of(text()).bytes().length)
        + quoted(arguments);
  }

  private static String quoted(List<String> arguments) {
    return arguments.stream().map(word -> " " + Shell.quote(word)).collect(Collectors.joining());
  }

  /**
   * Returns the script without comments and indentation, since dropbear accepts at most 9,000
   * bytes.
   */
  String text() {
    return Program.script("ssh/" + this)
        .text()
        .lines()
        .map(
            line ->
                line.stripLeading().replaceFirst("^(\\w+\\(\\) \\{.*) # [\\[A-Z][^'\"]*$", "$1"))
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
