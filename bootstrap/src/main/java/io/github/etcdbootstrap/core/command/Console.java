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
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.WaitTime;
import java.net.URI;
import picocli.CommandLine.Help.Ansi;

/** Prints results on standard output, and progress and errors on standard error. */
public class Console extends StatusLine implements Report, AutoCloseable {
  private final MessageStream out = new MessageStream(System.out);
  private final MessageStream err;
  private final CommonOptions options;

  public Console(CommonOptions options) {
    this(options, new MessageStream(System.err));
  }

  private Console(CommonOptions options, MessageStream err) {
    super(err, System.console() != null);
    this.err = err;
    this.options = options;
  }

  @Override
  public final RemedyPrinter printer() {
    return options.printer();
  }

  @Override
  public final void readBy(Reader reader) {
    options.reader = reader;
  }

  public void result(String text) {
    result(Remedy.of(text));
  }

  public void result(Remedy text) {
    result(Message.Kind.RESULT, text);
  }

  /** Prints a part of the result that `up` has to tell from the rest. */
  public void result(Message.Kind kind, Remedy text) {
    clear();
    out.print(kind, text, printer());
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
    warning(Remedy.of(what));
  }

  @Override
  public void warning(Remedy text) {
    tell(Message.Kind.WARNING, text.after(painted("yellow", "warning:") + " "));
  }

  /** Prints something that is worth knowing, but needs no action. */
  public void note(String what) {
    tell(Message.Kind.PROGRESS, Remedy.of("note: " + what));
  }

  @Override
  public void sourceFailed(URI source, Problem why) {
    tell(Message.Kind.PROGRESS, why.inOneLine());
  }

  @Override
  public void lacksRelease() {
    if (isForUp()) {
      tell(Message.Kind.NO_RELEASE, Remedy.NONE);
    }
  }

  /** Prints a problem, or a part of one, on standard error. */
  public void tell(String text) {
    tell(Remedy.of(text));
  }

  public void tell(Remedy text) {
    tell(Message.Kind.PROBLEM, text);
  }

  /** Prints a message of another kind on standard error. */
  public void tell(Message.Kind kind, Remedy text) {
    clear();
    err.print(kind, text.then("\n"), printer());
  }

  /** Prints an error and its remedy on standard error. */
  public void tell(Problem problem) {
    tell("error: " + problem.cause());
    toDo(problem.remedy());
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

  private void print(MessageStream to, String kind, Refusal refusal) {
    RemedyPrinter printer = printer();
    to.print(Message.Kind.PROBLEM, Remedy.of("%s %s\n", kind, refusal.reason()), printer);
    MessageText.lines(refusal)
        .forEach(line -> to.print(Message.Kind.PROBLEM, line.then("\n"), printer));
    MessageText.footer(refusal.footer())
        .forEach(line -> to.print(Message.Kind.ADVICE, line.then("\n"), printer));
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

  public void toDo(String byHand) {
    toDo(Remedy.of(byHand));
  }

  /** Prints what to do about the problem above. */
  public void toDo(Remedy remedy) {
    tell(MessageText.toDo(remedy));
  }

  @Override
  public void close() {
    clear();
  }

  /**
   * Colours a text. Uses picocli only if colours are on, so that a run at boot need not load it.
   */
  protected final String painted(String style, String text) {
    return options.colors() ? Ansi.ON.string("@|" + style + " " + text + "|@") : text;
  }
}
