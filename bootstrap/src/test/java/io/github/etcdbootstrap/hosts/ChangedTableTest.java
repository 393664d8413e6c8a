package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.hosts.support.BadDay;
import io.github.etcdbootstrap.hosts.support.JobRow;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of `./test --changed` fits the sources and the tests, as its own scripts read it. */
class ChangedTableTest {
  private static final String TABLE = "test-fixtures/changed.d/table";
  private static final String SOURCES =
      "find bootstrap/src/main conf openrc packaging test-fixtures -name target -prune"
          + " -o -name __pycache__ -prune -o -type f ! -name '*.md' ! -name '.*' ! -name '*~' -print";
  private static final List<String> PARTS_FOR_RULES =
      List.of("repairs restarts losses refusals stops together kills simulation".split(" "));
  private static final List<Class<?>> SLOW =
      TestClasses.all().stream().filter(TestClasses::isSlow).toList();

  @Test
  void eachSourceFileHasARow() {
    String uncovered =
        SOURCES + " | while read -r file; do tests_in_table $file >/dev/null || echo $file; done";

    assertThat(shell(SOURCES)).contains("openrc/etcd-run");
    assertThat(shell(uncovered)).as("files without a row in " + TABLE).isEmpty();
  }

  @Test
  void eachPlaceExists() {
    String missing =
        """
        names=$({ %s; ls test demo pom.xml bootstrap/pom.xml; find bootstrap/src/test -type f; } |
          while read -r file; do name_in_table $file; done)
        for place in "${!tests_of_place[@]}"; do
          for name in $names; do [[ $name != $place && ${name%%/*}/ != "$place" ]] || continue 2; done
          echo "$place"
        done
        """;

    assertThat(shell(missing.formatted(SOURCES)))
        .as("places in " + TABLE + " that have no file")
        .isEmpty();
  }

  @Test
  void eachTestExists() {
    List<String> named =
        shell(
            "{ rows | cut -d: -f2-; sed '/^#/d; s/^[0-9]*//' test-fixtures/changed.d/minutes; }"
                + " | grep -o '[^ ]*'");
    Set<String> known = knownTests();

    assertThat(named)
        .isNotEmpty()
        .filteredOn(test -> !known.contains(test) && !isScript(test))
        .as("unknown tests in " + TABLE + ", or in the file minutes beside it")
        .isEmpty();
  }

  @Test
  void eachSlowCaseRunsAtLeastWeekly() {
    List<String> run =
        shell(
            """
            . test-fixtures/parts.sh
            for part in $(sed -n 's/^# Parts: //p' test); do
              declare -f part_$part | sed -nE 's/.*on_hosts ("[^"]*"|[a-z0-9]+) ([a-z0-9]+);?$/\\2/p'
            done
            echo usual
            """);

    assertThat(SLOW)
        .isNotEmpty()
        .filteredOn(test -> !run.containsAll(TestClasses.tags(test)))
        .as("classes with a @Tag that no part in the line `# Parts:` of ./test runs")
        .isEmpty();
  }

  @Test
  void onlyTheMembersCodeLeadsToThePartsForItsRules() {
    List<String> places =
        shell(
            "rows | grep -E ':.* (%s)( |$)' | cut -d: -f1 | grep -o '[^ ]*'"
                .formatted(String.join("|", PARTS_FOR_RULES)));

    assertThat(places)
        .contains("member/membership/")
        .allMatch(place -> place.startsWith("member/"));
  }

  /** Only the member's rules, and the fixtures that have a part to themselves, may take longer. */
  @Test
  void aSubjectTakesAtMostHalfAnHourOnTwoCores() {
    String tooLong =
        """
        rows | while IFS=: read -r places tests; do
          [[ ! $tests =~ \\ (%s|k3s)( |$) ]] || continue
          minutes=$(total_minutes listed_minutes 2 shellcheck unit $tests)
          ((minutes <= 30)) || echo "$places: $minutes"
        done
        """;

    assertThat(shell(tooLong.formatted(String.join("|", PARTS_FOR_RULES))))
        .as("the minutes of rows in " + TABLE)
        .isEmpty();
  }

  private static Set<String> knownTests() {
    Set<String> known = new HashSet<>(List.of("pages", "shellcheck", "unit", "build"));
    known.addAll(shell("sed -n 's/^# Parts: //p' test | grep -o '[^ ]*'"));
    for (Class<?> test : SLOW) {
      known.add(test.getSimpleName());
      TestClasses.tags(test).forEach(tag -> known.add(test.getSimpleName() + "@" + tag));
    }
    for (JobRow job : Jobs.all()) {
      Stream.of(BadDay.values())
          .filter(day -> !job.senseless.containsKey(day))
          .forEach(day -> known.add(job.name + "." + day));
    }
    return known;
  }

  private static boolean isScript(String test) {
    Path file = Path.of("..", test.split(":")[0]);
    return test.contains("/") && Files.isRegularFile(file) && Files.isExecutable(file);
  }

  private static List<String> shell(String script) {
    String start =
        "set -euo pipefail; cd ..; . test-fixtures/changed.d/estimate.sh;"
            + " . test-fixtures/changed.d/select.sh; read_table\n";
    return LocalCommand.run(Map.of(), Duration.ofMinutes(5), List.of("bash", "-c", start + script))
        .expect(0)
        .lines();
  }
}
