package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The result of a command of this program on a host, or of other work there.
 *
 * @param exit the exit code of the command
 * @param messages the messages of the command
 * @param failure the reason if the host could not be reached or used
 */
public record HostResult(
    ReachedHost host, int exit, List<Message> messages, Optional<Problem> failure) {
  public static HostResult of(ReachedHost host, int exit, Message... messages) {
    return new HostResult(host, exit, List.of(messages), Optional.empty());
  }

  /** Does some work, and returns its result or the reason why it was interrupted. */
  public static HostResult of(ReachedHost host, Supplier<HostResult> work) {
    try {
      return work.get();
    } catch (HostFailure e) {
      return failed(host, e.problem());
    }
  }

  public static HostResult failed(ReachedHost host, Problem why) {
    return new HostResult(host, ExitCode.FAILED, List.of(), Optional.of(why));
  }

  public boolean succeeded() {
    return exit == ExitCode.OK;
  }

  /** Returns false for wrong input, which the owner has to fix, and for a host that is gone. */
  public boolean isWorthRetrying() {
    return failure.isEmpty() && (exit == ExitCode.FAILED || exit == ExitCode.REFUSED);
  }

  /** Returns the messages of one kind, as the host has made them. */
  Remedy said(Message.Kind kind) {
    return Remedy.join(
        "",
        messages.stream().filter(message -> message.kind() == kind).map(Message::text).toList());
  }

  /** Returns the messages of one kind, with commands that can be typed on this machine. */
  public String text(Message.Kind kind) {
    return spelled(host.relayed(said(kind)));
  }

  /** JSON hides control characters from the connection, so they are made visible here. */
  private static String spelled(Remedy text) {
    return SafeText.printable(Program.printer(Reader.LAPTOP, "").text(text));
  }

  /** Returns the members' old and new addresses, if their change has cost the quorum. */
  public Optional<Renumbering> renumbering() {
    return Renumbering.read(text(Message.Kind.ADDRESSES));
  }

  /** Returns the members that the host's etcd has and cluster.yml lacks. */
  public List<UnlistedMember> unlisted() {
    return text(Message.Kind.UNLISTED)
        .lines()
        .flatMap(line -> UnlistedMember.read(line).stream())
        .toList();
  }

  /** Returns what the command has found or done. */
  public String text() {
    return text(Message.Kind.RESULT);
  }

  /**
   * Returns why the command failed. A program that could not start, or an older one, gives no
   * messages: then all that was printed is the reason.
   */
  public String problem() {
    return spelled(host.relayed(saidProblem())).stripTrailing();
  }

  Remedy saidProblem() {
    Remedy problem = said(Message.Kind.PROBLEM);
    return problem.isEmpty() ? said(Message.Kind.OTHER) : problem;
  }

  /** Returns in one line why the command failed, in its own words. */
  public String reason() {
    String words = problem().isEmpty() ? text() : problem();
    return words.isBlank()
        ? "exit code " + exit
        : words.lines().map(String::strip).collect(Collectors.joining("; "));
  }

  /**
   * Checks that the command has succeeded.
   *
   * @param failure the message if it has not; the reason is added
   * @throws HostFailure if it has not
   */
  public void requireSuccess(String failure, Remedy remedy) {
    if (!succeeded()) {
      throw new HostFailure(host.label() + ": " + failure + ": " + reason(), remedy);
    }
  }
}
