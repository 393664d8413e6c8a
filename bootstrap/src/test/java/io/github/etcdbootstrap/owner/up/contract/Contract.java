package io.github.etcdbootstrap.owner.up.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * The cases that both the fleet in memory and test hosts have to pass. They run in order on one
 * fleet. A wrong answer does not end its case, so that one run shows all differences.
 *
 * <p>An expected line is a pattern for a whole line of the output. With `!` before it, there must
 * be no such line. The lines of standard error begin with `2> `.
 */
public final class Contract {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration LONGEST = Duration.ofMinutes(4);
  private static final int NO_ANSWER = 255;

  record Case(String name, Runnable steps) {}

  final ContractFleet fleet;

  /** The lines that the cases have expected of each script. */
  final Map<HostScript, List<String>> expected = new TreeMap<>();

  private final Consumer<String> transcript;
  private final List<String> differences = new ArrayList<>();

  public Contract(ContractFleet fleet, Consumer<String> transcript) {
    this.fleet = fleet;
    this.transcript = transcript;
  }

  /** Returns the cases whose names match a pattern. */
  public Stream<DynamicTest> cases(String pattern) {
    return Stream.of(
            new FileCases(this).all(),
            new ReportCases(this).all(),
            new FaultCases(this).all(),
            new K3sCases(this).all(),
            new MachineCases(this).all(),
            new MemberCases(this).all())
        .flatMap(List::stream)
        .filter(one -> one.name.matches(pattern))
        .map(one -> DynamicTest.dynamicTest(one.name, () -> check(one)));
  }

  private void check(Case one) {
    transcript.accept("# " + one.name);
    differences.clear();
    try {
      one.steps.run();
    } catch (RuntimeException e) {
      throw new AssertionError(one.name + ": " + differences, e);
    }
    assertThat(differences).as(one.name).isEmpty();
  }

  /** Runs a script once, and returns its output. */
  String expect(int pi, HostCall call, int exit, String... lines) {
    return within(Duration.ZERO, pi, call, exit, List.of(lines));
  }

  /** Repeats a script until it gives this answer. */
  String await(int pi, HostCall call, int exit, String... lines) {
    return within(PATIENCE, pi, call, exit, List.of(lines));
  }

  HostReport look(int pi, String... lines) {
    return new HostReport(expect(pi, HostScript.LOOK.call(), 0, lines));
  }

  void write(int pi, String file, String text) {
    expect(pi, HostScript.FILE.call("write", file).withInput(Content.of(text)), 0);
  }

  void save(int pi, String file, String mode, Content content) {
    expect(pi, HostScript.SAVE_FILE.call(content.sum().hex(), mode, file).withInput(content), 0);
  }

  /** Returns the output of a script byte for byte. */
  Content fetch(int pi, HostCall call) {
    Path file = fleet.seed().resolveSibling("fetched");
    expect(pi, call.into(file.toString()), 0);
    return Content.of(Unchecked.of(() -> Files.readAllBytes(file)));
  }

  void awaitOff(int pi) {
    assertThat(repeat(PATIENCE, () -> fleet.isOn(pi), isOn -> !isOn))
        .as("Pi %d is on", pi)
        .isFalse();
  }

  static HostCall program(String line) {
    return HostScript.PROGRAM.call(line.split(" ")).withInput(CommandInput.OPEN);
  }

  private String within(Duration patience, int pi, HostCall call, int exit, List<String> lines) {
    expected.computeIfAbsent(call.script(), any -> new ArrayList<>()).addAll(lines);
    Commands.Outcome answer =
        repeat(patience, () -> run(pi, call), one -> unmet(one, exit, lines).isEmpty());
    List<String> unmet = unmet(answer, exit, lines);
    String shown =
        "%d$ %s [exit %d]%s\n%s"
            .formatted(
                pi,
                call,
                answer.exit(),
                unmet.isEmpty() ? "" : " EXPECTED " + unmet,
                String.join("\n", lines(answer)));
    transcript.accept(shown);
    if (!unmet.isEmpty()) {
      differences.add(shown);
    }
    return answer.out();
  }

  private <T> T repeat(Duration patience, Supplier<T> attempt, Predicate<T> isGood) {
    Duration end = fleet.clock().sinceStart().plus(patience);
    T result = attempt.get();
    while (!isGood.test(result) && fleet.clock().sinceStart().compareTo(end) < 0) {
      fleet.clock().sleep(Duration.ofSeconds(2));
      result = attempt.get();
    }
    return result;
  }

  private Commands.Outcome run(int pi, HostCall call) {
    try {
      return fleet.run(pi, call.within(LONGEST));
    } catch (HostFailure e) {
      return new Commands.Outcome(call.toString(), NO_ANSWER, "", e.getMessage());
    }
  }

  /** Runs a script that may end the connection before its answer has arrived. */
  void takeDown(int pi, String how) {
    assertThat(run(pi, HostScript.TAKE_DOWN.call(how)).exit())
        .isIn(0, NO_ANSWER, RemoteHost.INCOMPLETE);
  }

  private static List<String> lines(Commands.Outcome answer) {
    return Stream.concat(answer.out().lines(), answer.err().lines().map("2> "::concat))
        .map(String::strip)
        .toList();
  }

  private static List<String> unmet(Commands.Outcome answer, int exit, List<String> patterns) {
    List<String> unmet = new ArrayList<>(patterns);
    unmet.removeIf(
        pattern ->
            pattern.startsWith("!")
                != lines(answer).stream()
                    .anyMatch(Pattern.compile(pattern.replaceFirst("^!", "")).asMatchPredicate()));
    if (answer.exit() != exit) {
      unmet.add("exit " + exit);
    }
    return unmet;
  }
}
