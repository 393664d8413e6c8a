package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.Optional;
import java.util.function.Function;

/**
 * A call whose output is needed. It gives a whole answer or throws.
 *
 * @param failure the message if there is no answer; the reason is added
 */
public record HostQuery(RemoteHost host, HostCall call, String failure, Remedy remedy) {
  private static final int LONGEST_REASON = 500;

  public HostQuery withRemedy(String other) {
    return new HostQuery(host, call, failure, Remedy.of(other));
  }

  /**
   * Returns the output of the script.
   *
   * @throws NoAnswer if the script failed, or its output is incomplete
   * @throws io.github.etcdbootstrap.core.port.HostFailure if the connection is lost
   */
  public String answer() {
    Commands.Outcome outcome = host.run(call);
    if (!outcome.succeeded()) {
      throw noAnswer(outcome);
    }
    return outcome.out();
  }

  /**
   * Returns the parsed output of the script.
   *
   * @param parser returns nothing for an output that it cannot parse
   * @throws NoAnswer in that case too
   */
  public <T> T answer(Function<String, Optional<T>> parser) {
    return parser.apply(answer()).orElseThrow(() -> noAnswer("the answer cannot be parsed"));
  }

  /**
   * Returns the exit code of a script that answers with it, such as a check.
   *
   * @throws NoAnswer if the exit code did not arrive
   */
  public int exitCode() {
    Commands.Outcome outcome = host.run(call);
    if (outcome.exit() == RemoteHost.INCOMPLETE) {
      throw noAnswer(outcome);
    }
    return outcome.exit();
  }

  /** Leaves the output out of the message, since it may be the beginning of a secret. */
  private NoAnswer noAnswer(Commands.Outcome failed) {
    return noAnswer(failed.err().isEmpty() ? "exit code " + failed.exit() : failed.reason());
  }

  private NoAnswer noAnswer(String reason) {
    return new NoAnswer(failure + ": " + SafeText.text(reason, LONGEST_REASON), remedy);
  }
}
