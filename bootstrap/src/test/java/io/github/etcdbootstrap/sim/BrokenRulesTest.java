package io.github.etcdbootstrap.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that broken-rules.txt matches the rules. The file names the command that writes it. */
@Tag(TestClasses.SLOW)
class BrokenRulesTest {
  private static final Path PAGE = Path.of("src/test/resources/broken-rules.txt");
  private static final Pattern FOUND = Pattern.compile("(.*): seed (\\d+), (\\w+), (\\d) hosts");

  @Test
  void theFileHasEachRule() throws IOException {
    assertThat(Files.readAllLines(PAGE))
        .filteredOn(line -> line.startsWith("=== "))
        .containsExactlyElementsOf(
            Arrays.stream(Broken.values())
                .filter(rule -> rule != Broken.NOTHING)
                .map(BrokenRulesTest::heading)
                .toList());
  }

  /** The file has a shortened form of the history. This test runs the whole one. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
  void theRecordedHistoryStillShowsTheBrokenRule(Broken rule) throws IOException {
    List<String> lines = Files.readAllLines(PAGE);
    Matcher recorded = FOUND.matcher(lines.get(lines.indexOf(heading(rule)) + 1));
    assertThat(recorded.matches()).as(recorded.toString()).isTrue();
    History history =
        History.of(
            Long.parseLong(recorded.group(2)),
            Kind.valueOf(recorded.group(3)),
            Integer.parseInt(recorded.group(4)),
            rule);

    Optional<Violation> found = new Simulation(history, rule, null).run();

    assertThat(found.map(Violation::rule).map(Violation.Rule::words)).hasValue(recorded.group(1));
    assertThat(found).hasValueSatisfying(what -> assertThat(rule.isShownBy(what)).isTrue());
    assertThat(new Simulation(history, Broken.NOTHING, null).run())
        .as("the same history without the broken rule")
        .isEmpty();
  }

  private static String heading(Broken rule) {
    return "=== %s: %s".formatted(rule, rule.words());
  }
}
