package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.files.LogFolder;
import io.github.etcdbootstrap.owner.up.report.PublicText;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The log of a command that calls hosts: its calls and its messages, without secrets. It is named
 * if the command fails.
 */
public final class CommandLog {
  /** The options whose values may be secrets without looking like any. */
  private static final Pattern ALERT = Pattern.compile("(--alert[= ])\\S.*?(?= --[a-z]|$)");

  private static final Pattern PROBLEM = Pattern.compile("(?m)^(\\S+: )?(error|refused): ");
  private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");

  private final Folder seed;
  private final Optional<LogFolder.LogFile> file;
  private volatile boolean hasProblem;

  CommandLog(Folder seed, Optional<LogFolder.LogFile> file) {
    this.seed = seed;
    this.file = file;
  }

  /**
   * Returns the log of a command that changes something. `--verbose` also prints its calls.
   *
   * @param earlier the messages that the screen has shown so far
   */
  static CallLog ofRun(
      CommonOptions options, Folder seed, Clock clock, UpView screen, List<String> earlier) {
    CommandLog log = open(LogFolder.Kind.RUN, options, seed, clock);
    earlier.forEach(log::message);
    screen.logTo(log::message);
    options.atExit(
        exit ->
            log.keepIfFailed(exit, screen.wasAnsweredNo())
                .ifPresent(path -> System.err.println("The log of this run: " + path)));
    return log.ofCalls(clock, options.verbose ? screen::say : log::add);
  }

  /** Returns the log of a command that only looks at the Pis. A sick Pi is not its failure. */
  public static CallLog ofStatus(CommonOptions options, Folder seed, Clock clock) {
    CommandLog log = open(LogFolder.Kind.STATUS, options, seed, clock);
    return log.ofCalls(clock, log::add);
  }

  CallLog ofCalls(Clock clock, Consumer<String> out) {
    return new CallLog(clock, this::withoutSecrets, out);
  }

  private static CommandLog open(
      LogFolder.Kind kind, CommonOptions options, Folder seed, Clock clock) {
    Optional<LogFolder.LogFile> file =
        LogFolder.of(System.getenv(), seed)
            .map(folder -> folder.create(kind, clock.now(), heading(options.typed, seed)));
    CommandLog log = new CommandLog(seed, file);
    options.failureLog = log::message;
    options.atExit(exit -> file.ifPresent(open -> open.close("exit " + exit)));
    return log;
  }

  /** Logs a text that the owner has seen. */
  void message(String text) {
    String plain = COLOR.matcher(text).replaceAll("");
    if (PROBLEM.matcher(plain).find()) {
      hasProblem = true;
    }
    add(withoutSecrets(plain));
  }

  private void add(String entry) {
    file.ifPresent(open -> open.add(entry));
  }

  private String withoutSecrets(String text) {
    return PublicText.of(seed).of(text);
  }

  static String heading(List<String> typed, Folder seed) {
    String line = ALERT.matcher(String.join(" ", typed)).replaceAll("$1…");
    return "%s, Java %s on %s\n$ etcd-bootstrap %s"
        .formatted(
            Program.build(),
            System.getProperty("java.version"),
            System.getProperty("os.name"),
            PublicText.of(seed).of(line));
  }

  /**
   * Returns where the log is kept. Wrong input has places of its own, so that a typo pushes out no
   * failure.
   */
  Optional<String> keepIfFailed(int exit, boolean wasAnsweredNo) {
    boolean wasDeclined = exit == ExitCode.REFUSED && (wasAnsweredNo || !hasProblem);
    if (exit == ExitCode.OK || exit == ExitCode.CHANGES_PENDING || wasDeclined || file.isEmpty()) {
      return Optional.empty();
    }
    return file.get()
        .keepAs(exit == ExitCode.WRONG_INPUT ? LogFolder.Kind.REJECTED : LogFolder.Kind.FAILED);
  }
}
