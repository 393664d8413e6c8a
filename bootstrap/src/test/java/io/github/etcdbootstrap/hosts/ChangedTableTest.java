package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.hosts.support.BadDay;
import io.github.etcdbootstrap.hosts.support.JobRow;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table that `./test` derives from {@link Covers} and its suites fits the sources. */
@Needs({"bash", "git"})
@Tag(TestClasses.SLOW)
class ChangedTableTest {
  private static final String SUITES = "test-fixtures/runner.d/suites.sh";
  private static final String SOURCES =
      "find bootstrap/src/main conf openrc packaging test-fixtures -name target -prune"
          + " -o -name __pycache__ -prune -o -type f ! -name '*.md' ! -name '.*' ! -name '*~' -print";
  private static final String RUN_BY_NO_SLOW_TEST =
      "test-fixtures/(runner.*|subreaper|shellcheck|build-all|bench.*|demo-hosts|record-dead-card"
          + "|mutate|on-alpine|kill-hosts|stop-everywhere)";
  private static final List<Class<?>> SLOW =
      TestClasses.all().stream().filter(TestClasses::isSlow).toList();

  @Test
  void eachSourceFileIsCovered() {
    String uncovered =
        SOURCES + " | while read -r file; do tests_covering $file >/dev/null || echo $file; done";

    assertThat(shell(uncovered))
        .contains("test-fixtures/runner")
        .filteredOn(file -> !file.matches(RUN_BY_NO_SLOW_TEST))
        .as("files that no slow test covers; add each, or its folder, to the @Covers of one")
        .isEmpty();
  }

  @Test
  void eachPlaceExists() {
    String missing =
        """
        declare -A exists
        while read -r file; do
          find_places "$file"
          for place in "${places[@]}"; do exists[$place]=yes; done
        done < <(%s; find *.md docs pom.xml bootstrap/pom.xml bootstrap/src/test -type f)
        for place in "${!tests_of_place[@]}"; do
          [ "${exists[$place]-}" ] || echo "$place, named by${tests_of_place[$place]}"
        done
        """;

    assertThat(shell(missing.formatted(SOURCES)))
        .as("places that do not exist; rename or delete each in @Covers, or in " + SUITES)
        .isEmpty();
  }

  @Test
  void eachSlowTestSaysWhatItCovers() {
    assertThat(SLOW)
        .filteredOn(test -> !test.isAnnotationPresent(Covers.class))
        .as("slow tests without @Covers, which --all leaves out")
        .isEmpty();
  }

  @Test
  void theRunnerReadsTheAnnotationsAsJUnitDoes() {
    List<String> expected = new ArrayList<>();
    for (Class<?> test : SLOW) {
      Covers covers = test.getAnnotation(Covers.class);

      String name = test.getSimpleName();
      Stream.of(covers.value()).forEach(place -> expected.add("covers " + name + " " + place));
      for (String place : covers.usual()) {
        assertThat(TestClasses.tags(test)).as("the parts of " + name).contains("usual");
        expected.add("covers " + name + "@usual " + place);
      }
      TestClasses.tags(test).forEach(tag -> expected.add("part " + name + " " + tag));
    }
    expected.remove("part UpInstallHostsTest alpine");
    List<String> read = shell("read_classes");

    assertThat(expected)
        .filteredOn(line -> !read.contains(line))
        .as("what classes.awk misses; write @Tag and @Covers in the test's own file, as literals")
        .isEmpty();
    assertThat(read)
        .filteredOn(line -> !expected.contains(line))
        .as("what only classes.awk finds")
        .isEmpty();
  }

  @Test
  void eachNamedTestExists() {
    String unknown =
        """
        for test in $(sed '/^#/d; s/^[0-9]*//' test-fixtures/runner.d/minutes) "${!places_of[@]}"; do
          [ "${mode_of[${test%@*}]-}" ] || is_quick $test || echo $test
        done
        """;
    List<String> classes = TestClasses.all().stream().map(Class::getSimpleName).toList();
    String files = String.join("\n", shell("cat test-fixtures/runner.d/{*.sh,may-skip}"));

    assertThat(shell(unknown))
        .as("unknown tests in " + SUITES + ", or in the file minutes beside it")
        .isEmpty();
    assertThat(Pattern.compile("(?<![*\\w])[A-Z]\\w+Test\\b").matcher(files).results())
        .extracting(MatchResult::group)
        .filteredOn(name -> !classes.contains(name))
        .as("unknown classes in test-fixtures/runner.d")
        .isEmpty();
  }

  @Test
  void allHasEachJobAndEachBadDayAndLongHasEachCell() {
    List<String> cells = Jobs.all().stream().flatMap(ChangedTableTest::cells).toList();
    List<String> sample = JobsHostsTest.sample();
    String inLong = patternOfLong();

    assertThat(cells).containsAll(sample).allMatch(cell -> cell.matches(inLong));
    assertThat(
            Stream.concat(
                sample.stream().flatMap(this::jobAndDay),
                JobsHostsTest.jobsOfOtherCases().stream()))
        .as("the jobs and days of --all, in JobsHostsTest and in @RunsJobs")
        .hasSameElementsAs(cells.stream().flatMap(this::jobAndDay).toList());
  }

  private Stream<String> jobAndDay(String cell) {
    return Stream.of(cell.split("[.]"));
  }

  private static Stream<String> cells(JobRow job) {
    return Stream.of(BadDay.values())
        .filter(day -> !job.senseless.containsKey(day))
        .map(day -> job.name + "." + day);
  }

  private static String patternOfLong() {
    String print =
        """
        run_cells() { echo "${1//,/|}"; }
        for test in $(tests_named --long jobs); do eval "${command_of[$test]-}"; done
        """;
    return String.join("|", shell(print));
  }

  private static List<String> shell(String script) {
    String start =
        "set -euo pipefail; cd ..; . test-fixtures/runner.d/catalog.sh;"
            + " . test-fixtures/runner.d/select.sh; read_catalog\n";
    return LocalCommand.run(Map.of(), Duration.ofMinutes(5), List.of("bash", "-c", start + script))
        .expect(0)
        .lines();
  }
}
