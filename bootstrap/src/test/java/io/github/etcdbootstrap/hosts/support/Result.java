package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.text.Reader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The exit status and output of a command. */
public record Result(List<String> command, int exit, String out, String err, Duration took) {
  private static final String DO = "  do: ";

  private static final Pattern RUNS_PROGRAM =
      Pattern.compile("-jar |(\\s|/bin/)etcd-bootstrap( |$)");

  /**
   * Returns this result if it has the expected exit status, and fails with all details otherwise.
   */
  public Result expect(int wanted) {
    if (exit != wanted) {
      throw new AssertionError("exit status %d, not %d, of %s".formatted(exit, wanted, this));
    }
    return this;
  }

  /** Checks the advice in the output, if the command has run this program. */
  Result withAdviceChecked(Supplier<Optional<Reader>> reader) {
    if (RUNS_PROGRAM.matcher(String.join(" ", command)).find()) {
      PrintedAdvice.check(out + err, reader);
    }
    return this;
  }

  public List<String> lines() {
    return out.lines().toList();
  }

  /** Returns the last line of the output, which has the result of a run and the next step. */
  public String lastLine() {
    return out.lines().reduce("", (before, line) -> line);
  }

  /** Returns the remedies that a refusal names. */
  public List<String> advice() {
    return err.lines()
        .filter(line -> line.startsWith(DO))
        .map(line -> line.substring(DO.length()).strip())
        .toList();
  }

  /** Returns the first group of the first match of a pattern, which has to be in the output. */
  public String printed(String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(out + err);
    if (!found.find()) {
      throw new AssertionError("no %s in %s".formatted(pattern, this));
    }
    return found.group(1);
  }

  public double seconds() {
    return took.toMillis() / 1000.0;
  }

  @Override
  public String toString() {
    return "%s%n--- exit %d after %.1f s, out:%n%s--- err:%n%s---"
        .formatted(String.join(" ", command), exit, seconds(), out, err);
  }
}
