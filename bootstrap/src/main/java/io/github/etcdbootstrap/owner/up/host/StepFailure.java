package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.stream.Stream;

/**
 * A failure or a refusal in a step of `up`, with its exit code and all that the owner has to read.
 */
public final class StepFailure extends HostFailure {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final transient Remedy text;
  private final boolean cancels;

  public StepFailure(int exit, Problem problem, Remedy text) {
    this(exit, problem, text, false);
  }

  private StepFailure(int exit, Problem problem, Remedy text, boolean cancels) {
    super(problem);
    this.exit = exit;
    this.text = text;
    this.cancels = cancels;
  }

  /**
   * @param text the whole message; empty if a question has said it all
   */
  public StepFailure(int exit, Remedy text) {
    this(exit, new Problem(RemedyPrinter.PLAIN.text(text), ""), text);
  }

  public StepFailure(int exit, String text) {
    this(exit, Remedy.of(text));
  }

  public static StepFailure of(HostFailure failure) {
    return failure instanceof StepFailure own
        ? own
        : new StepFailure(ExitCode.FAILED, failure.problem(), MessageText.of(failure.problem()));
  }

  /** Returns the failure of a single host whose files or setup are wrong. */
  public static StepFailure of(BadInput wrong) {
    return new StepFailure(
        ExitCode.FAILED,
        wrong.problems().get(0),
        Remedy.join("\n", wrong.problems().stream().map(MessageText::of).toList()));
  }

  public static StepFailure refused(Refusal... refusals) {
    return new StepFailure(
        ExitCode.REFUSED, Remedy.join("\n", Stream.of(refusals).map(MessageText::of).toList()));
  }

  /**
   * Ends a job that was not confirmed. An owner who says no has what was asked for, but a script
   * must not take it for success.
   *
   * @param result such as `No machine was touched.`
   */
  public static StepFailure declined(String result, boolean wasAsked) {
    return (wasAsked
            ? new StepFailure(ExitCode.OK, result)
            : new StepFailure(ExitCode.REFUSED, result + " To do it, add --yes."))
        .cancelling();
  }

  public static void refuseIfAny(Stream<Refusal> refusals) {
    Refusal[] all = refusals.distinct().toArray(Refusal[]::new);
    if (all.length > 0) {
      throw refused(all);
    }
  }

  /** Refuses after a question that has printed its reason already. */
  public static void refuseUnless(boolean mayGoOn) {
    if (!mayGoOn) {
      throw new StepFailure(ExitCode.REFUSED, "");
    }
  }

  /** Returns the same failure, after which nothing else that was typed is done. */
  public StepFailure cancelling() {
    return new StepFailure(exit, problem(), text, true);
  }

  public boolean cancels() {
    return cancels;
  }

  public int exit() {
    return exit;
  }

  public Remedy text() {
    return text;
  }
}
