package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.text.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A run of `up` on the laptop, which a test can read, suspend and kill while it works. */
final class RunningUp {
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Path log;
  private final Path pid;
  private final List<String> command;
  private final Background<Result> run;

  /**
   * @param answer what the owner types on a terminal; empty for a run without a terminal
   */
  RunningUp(JobCluster cluster, List<String> arguments, Optional<String> answer) {
    this.log = cluster.home().resolve("log");
    this.pid = cluster.home().resolve("pid");
    boolean isJob = !arguments.isEmpty() && arguments.get(0).matches("host|cluster");
    this.command = isJob ? arguments : Stream.concat(Stream.of("up"), arguments.stream()).toList();
    TestFolder.remove(log);
    String[] words = command.toArray(String[]::new);
    Laptop laptop = cluster.laptop;
    this.run =
        Background.begin(
            () ->
                answer
                    .map(typed -> laptop.onTerminal(typed, words))
                    .orElseGet(() -> laptop.logged(words)));
  }

  /** Returns the output so far, without the control sequences of a terminal. */
  String output() {
    return Laptop.text(log).replaceAll("\033\\[[0-9;?]*[A-Za-z]|\r", "");
  }

  /** Waits for a condition, and returns false if the run ends before. */
  boolean reaches(BooleanSupplier condition) {
    while (!run.hasEnded()) {
      if (condition.getAsBoolean()) {
        return true;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    return false;
  }

  /** Suspends the run during an event, as if its present step took that long. */
  void suspendDuring(Runnable event) {
    long process = process();
    signal("STOP", process);
    event.run();
    signal("CONT", process);
    // `script` suspends itself with the program on its terminal.
    ProcessHandle.of(process)
        .flatMap(ProcessHandle::parent)
        .ifPresent(parent -> signal("CONT", parent.pid()));
  }

  void kill() {
    ProcessHandle.of(process()).ifPresent(ProcessHandle::destroyForcibly);
  }

  private long process() {
    return Long.parseLong(Laptop.text(pid).strip());
  }

  private static void signal(String name, long process) {
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of("kill", "-" + name, "" + process));
  }

  Result end() {
    Result ended;
    try {
      ended = run.end();
    } catch (AssertionError timeout) {
      kill();
      throw new AssertionError("`%s` does not end:%n%s".formatted(command, output()), timeout);
    }
    PrintedAdvice.check(Laptop.text(log), Reader.LAPTOP);
    return new Result(command, ended.exit(), output(), ended.err(), ended.took());
  }
}
