package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command that only reads something on a host. It gives a whole answer or throws.
 *
 * <p>The host prints a line before the output of the command, and the exit code after it. The first
 * separates the answer from the greeting of a login shell, and the second proves that nothing was
 * cut off.
 *
 * @param failure the message if there is no answer; the reason is added
 * @param line one program with its arguments; anything longer needs `sh -c`
 */
public record HostQuery(
    String failure, String remedy, Duration timeout, String line, CommandInput input) {
  public static final String BEGIN = "etcd-bootstrap answers:";
  public static final String END = "etcd-bootstrap has answered: ";

  /** The beginning of each command line, which runs the rest of it. */
  public static final String FRAME =
      "sh -c %s up "
          .formatted(
              Shell.quote(
                  "echo; echo %s; \"$@\"; printf \"\\n%s%%s\\n\" $?".formatted(BEGIN, END)));

  private static final Pattern EXIT_CODE = Pattern.compile("(\\d{1,3})(\n|$)");
  private static final int LONGEST_REASON = 500;

  /** Makes a question with a timeout of a minute, which is worth asking again if it fails. */
  public HostQuery(String failure, String line) {
    this(failure, "run the same command again", Duration.ofMinutes(1), line, CommandInput.NONE);
  }

  public HostQuery withRemedy(String other) {
    return new HostQuery(failure, other, timeout, line, input);
  }

  public HostQuery withTimeout(Duration other) {
    return new HostQuery(failure, remedy, other, line, input);
  }

  public HostQuery withInput(Content other) {
    return new HostQuery(failure, remedy, timeout, line, stdin -> stdin.write(other.bytes()));
  }

  /**
   * Returns the output of the command.
   *
   * @throws NoAnswer if the command failed, or its output is incomplete
   * @throws io.github.etcdbootstrap.core.port.HostFailure if the connection is lost
   */
  public String answer(RemoteHost host) {
    Commands.Outcome whole = outcome(host);
    if (!whole.succeeded()) {
      // The output is no part of the message, since it may be the beginning of a secret.
      throw noAnswer(whole.err().isEmpty() ? "exit code " + whole.exit() : whole.reason());
    }
    return whole.out();
  }

  /**
   * Returns the parsed output of the command.
   *
   * @param parser returns nothing for an output that it cannot parse
   * @throws NoAnswer in that case too
   */
  public <T> T answer(RemoteHost host, Function<String, Optional<T>> parser) {
    return parser.apply(answer(host)).orElseThrow(() -> noAnswer("the answer cannot be parsed"));
  }

  /**
   * Returns the exit code of a command that answers with it, such as a check.
   *
   * @throws NoAnswer if the exit code did not arrive
   */
  public int exitCode(RemoteHost host) {
    return outcome(host).exit();
  }

  private Commands.Outcome outcome(RemoteHost host) {
    Commands.Outcome framed = host.ask(timeout, input, FRAME + line);
    String text = framed.out();
    int begin = text.indexOf(BEGIN + "\n");
    int end = text.lastIndexOf("\n" + END);
    Matcher exit = EXIT_CODE.matcher(end < 0 ? "" : text.substring(end + 1 + END.length()));
    if (begin < 0 || end < begin || !exit.lookingAt()) {
      throw noAnswer(framed.err().isEmpty() ? "the answer is incomplete" : framed.reason());
    }
    String out = text.substring(begin + BEGIN.length(), end).strip();
    return new Commands.Outcome(line, Integer.parseInt(exit.group(1)), out, framed.err());
  }

  private NoAnswer noAnswer(String reason) {
    return new NoAnswer(failure + ": " + SafeText.text(reason, LONGEST_REASON), remedy);
  }
}
