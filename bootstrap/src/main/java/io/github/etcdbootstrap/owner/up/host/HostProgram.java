package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** This program on a host. It uses the host's copy of the seed. */
public record HostProgram(ReachedHost host) {
  /** A run may wait ten minutes for the other first members, and as long for its turn. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /** Runs a command that only reads, such as `plan` or `status`. */
  public HostResult ask(String... command) {
    return result(host.run(call(List.of(command), CommandInput.OPEN)));
  }

  /**
   * Runs a command that may change the host.
   *
   * @param listener receives each result as a line of the standard output, and what the program is
   *     doing as a line of the standard error
   */
  public HostResult run(OutputListener listener, String... command) {
    return run(List.of(command), CommandInput.OPEN, listener, () -> {});
  }

  /**
   * Starts a command line of `apply` that plans first, which saves the JVM of a separate `plan`.
   */
  public PlannedApply planFirst(OutputListener listener, List<String> apply) {
    List<String> line = Stream.concat(apply.stream(), Stream.of("--plan-first")).toList();
    return new PlannedApply(
        (input, passed) -> HostResult.of(host, () -> run(line, input, listener, passed)));
  }

  private HostResult run(
      List<String> command, CommandInput input, OutputListener listener, Runnable passed) {
    Consumer<String> lines =
        line -> Message.read(line).forEach(said -> pass(said, listener, passed));
    return result(host.run(call(command, input).withListener(new OutputListener(lines, lines))));
  }

  private void pass(Message message, OutputListener listener, Runnable passed) {
    Stream<String> lines =
        HostResult.of(host, ExitCode.OK, message)
            .text(message.kind())
            .lines()
            .filter(line -> !line.isBlank());
    switch (message.kind()) {
      case RESULT -> lines.forEach(line -> listener.out().accept(line.strip()));
      case PROGRESS, WARNING -> lines.forEach(line -> listener.err().accept(line.strip()));
      case COMMAND -> passed.run();
      // These are shown at the end.
      case PROBLEM, ADVICE, ADDRESSES, UNLISTED, NO_RELEASE, OTHER -> {}
    }
  }

  private static HostCall call(List<String> command, CommandInput input) {
    return HostScript.PROGRAM.call(command).within(TIMEOUT).withInput(input);
  }

  private HostResult result(Commands.Outcome outcome) {
    List<Message> messages =
        Stream.of(outcome.err(), outcome.out())
            .flatMap(String::lines)
            .flatMap(line -> Message.read(line).stream())
            .toList();
    return new HostResult(host, outcome.exit(), messages, Optional.empty());
  }
}
