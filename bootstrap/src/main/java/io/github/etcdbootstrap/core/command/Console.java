package io.github.etcdbootstrap.core.command;

import com.google.gson.JsonElement;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.OngoingChange;
import io.github.etcdbootstrap.core.message.StatusLine;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.program.Prompt;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.WaitTime;
import java.net.URI;
import picocli.CommandLine.Help.Ansi;

/** Prints results on standard output, and progress and errors on standard error. */
public class Console extends StatusLine implements Report, AutoCloseable {
  private final MessageStream out = new MessageStream(System.out);
  private final MessageStream err;
  private final boolean colors;

  public Console(boolean colors) {
    this(colors, new MessageStream(System.err));
  }

  private Console(boolean colors, MessageStream err) {
    super(err, System.console() != null);
    this.err = err;
    this.colors = colors;
  }

  public void result(String text) {
    result(Message.Kind.RESULT, text);
  }

  /** Prints a part of the result that `up` has to tell from the rest. */
  public void result(Message.Kind kind, String text) {
    clear();
    out.print(kind, text);
    out.flush();
  }

  /** Prints why nothing can be done, as the result of a command that only looks. */
  public void result(Refusal refusal) {
    clear();
    print(out, "refused:", refusal);
  }

  public void json(JsonElement value) {
    clear();
    out.printAsIs(Json.write(value) + "\n");
    out.flush();
  }

  /** Returns the prompt that asks on standard output. */
  public Prompt prompt() {
    return Prompt.of(question -> result(question + " "), System.in);
  }

  @Override
  public void applying(Step change) {
    result(words(change) + "\n");
  }

  /** Describes a change that is being made. A log has the words of the plan. */
  protected final String words(Step change) {
    return isTerminal() ? OngoingChange.of(change.describe()) : change.describe();
  }

  @Override
  public void warning(String what) {
    tell(Message.Kind.WARNING, painted("yellow", "warning:") + " " + what);
  }

  /** Prints something that is worth knowing, but needs no action. */
  public void note(String what) {
    tell(Message.Kind.PROGRESS, "note: " + what);
  }

  @Override
  public void sourceFailed(URI source, Problem why) {
    tell(Message.Kind.PROGRESS, why.cause() + "; " + why.remedy());
  }

  /** Prints a problem, or a part of one, on standard error. */
  public void tell(String text) {
    tell(Message.Kind.PROBLEM, text);
  }

  /** Prints a message of another kind on standard error. */
  public void tell(Message.Kind kind, CharSequence text) {
    clear();
    err.print(kind, Remedy.of(text).then("\n"));
  }

  /** Prints an error and its remedy on standard error. */
  public void tell(Problem problem) {
    tell("error: " + problem.cause());
    toDo(problem.fix());
  }

  /**
   * Prints a refusal on standard error.
   *
   * @param kind `refused:`, or `error:` if nothing was to be changed
   */
  public void tell(String kind, Refusal refusal) {
    clear();
    print(err, painted("red,bold", kind), refusal);
  }

  private static void print(MessageStream to, String kind, Refusal refusal) {
    to.print(Message.Kind.PROBLEM, kind + " " + refusal.reason() + "\n");
    MessageText.lines(refusal).forEach(line -> to.print(Message.Kind.PROBLEM, line.then("\n")));
    MessageText.footerLines(refusal.footer())
        .forEach(line -> to.print(Message.Kind.ADVICE, line.then("\n")));
  }

  @Override
  public void waiting(String forWhat) {
    show("waiting " + forWhat);
  }

  @Override
  public void waiting(String forWhat, Deadline deadline) {
    show("waiting " + forWhat, WaitTime.of(deadline.waited(), deadline.timeout()));
  }

  @Override
  public boolean isForUp() {
    return Message.areJson(System.getenv());
  }

  /** Prints what to do about the problem above. */
  public void toDo(CharSequence remedy) {
    tell(Message.Kind.PROBLEM, Remedy.of(remedy).between(MessageText.TO_DO, ""));
  }

  @Override
  public void close() {
    clear();
  }

  /**
   * Colours a text. Uses picocli only if colours are on, so that a run at boot need not load it.
   */
  protected final String painted(String style, String text) {
    return colors ? Ansi.ON.string("@|" + style + " " + text + "|@") : text;
  }
}
