package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.OngoingChange;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.WaitTime;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shows the owner how far each host is, asks questions, and prints messages. */
public interface Progress extends Report {
  /** Starts to show these hosts, in this order. */
  void begin(List<Destination> hosts);

  /** Shows these hosts again after a message or a question. */
  default void resume(List<ReachedHost> hosts) {
    begin(hosts.stream().map(ReachedHost::destination).toList());
  }

  /**
   * Shows the current step of a host, with its time, in place of the last one. In a log, each step
   * has a line. A terminal adds the timeout of the command that runs on the host.
   */
  void step(Destination host, String what);

  /** Shows a step that has a timeout of its own, as each one that polls must. */
  default void step(Destination host, String what, Duration timeout) {
    step(host, what + WaitTime.of(timeout));
  }

  /** Shows a step that is left out of a log. */
  void detail(Destination host, String what);

  /** Shows a part of the current step, or why it takes long. In a log, each has a line. */
  void substep(Destination host, String what);

  /** Shows a line that the command of the current step has printed. This is left out of a log. */
  void output(Destination host, String line);

  /** Shows the output of a command while it runs. */
  default OutputListener output(ReachedHost host) {
    Consumer<String> line = said -> output(host.destination(), OngoingChange.of(said.strip()));
    return new OutputListener(line, line);
  }

  /** Shows the state of a host on which nothing is being done. This is left out of a log. */
  void idle(Destination host, String state);

  /** Ends the current step with its result, which has a line in a log. */
  default void finish(Destination host, String result) {
    step(host, result);
    idle(host, result);
  }

  /** Returns the owner's answer to a question; an empty text if nobody can be asked. */
  String ask(String question);

  /** Asks a yes-or-no question. Returns false if nobody can be asked. */
  boolean confirm(String question);

  /** Prints a line that stays, above those that change. */
  void say(String line);

  default void say(Remedy text) {
    say(printer().text(text));
  }

  default void say(Problem problem) {
    say(MessageText.of(problem));
  }

  default void say(Refusal refusal) {
    say(MessageText.of(refusal));
  }

  @Override
  default void warning(String what) {
    say("warning: " + what);
  }

  @Override
  default void sourceFailed(URI source, Problem why) {
    say(why.inOneLine());
  }

  /** Prints only one line, since a download usually takes a few seconds. */
  @Override
  default Download downloading(URI source, OptionalLong bytes) {
    say("fetching " + source);
    return arrived -> {};
  }

  @Override
  default void waiting(String forWhat) {
    say("waiting " + forWhat);
  }

  /** Returns true if the owner watches, and false for a log. */
  boolean isTerminal();

  /** Returns the summary with which the run ends. */
  Summary summary();

  /** Prints a text at the end of the run, where the owner looks for what comes next. */
  default void sayLast(Supplier<Remedy> text) {
    summary().add(() -> printer().text(text.get()));
  }

  /** Asks a yes-or-no question, unless this run has already asked the same one. */
  boolean confirmOnce(String question);

  /** Returns whether {@link #confirmOnce} has the answer to this question. */
  boolean hasAsked(String question);

  /** Takes the hosts off the screen, until one has another step. */
  void end();
}
