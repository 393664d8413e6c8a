package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failure or a refusal in a step of `up`, with its exit code and all that the owner has to read.
 */
public final class StepFailure extends HostFailure {
  private static final long serialVersionUID = 1L;

  private final int exit;
  private final String text;

  public StepFailure(int exit, Problem problem, String text) {
    super(problem);
    this.exit = exit;
    this.text = text;
  }

  /**
   * @param text the whole message; empty if a question has said it all
   */
  public StepFailure(int exit, String text) {
    this(exit, new Problem(text, ""), text);
  }

  public static StepFailure of(HostFailure failure) {
    return failure instanceof StepFailure own
        ? own
        : new StepFailure(ExitCode.FAILED, failure.problem(), MessageText.of(failure.problem()));
  }

  public static StepFailure refused(Refusal... refusals) {
    return new StepFailure(
        ExitCode.REFUSED,
        Stream.of(refusals)
            .map(one -> MessageText.of(one).stripTrailing())
            .collect(Collectors.joining("\n")));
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

  public int exit() {
    return exit;
  }

  public String text() {
    return text;
  }
}
