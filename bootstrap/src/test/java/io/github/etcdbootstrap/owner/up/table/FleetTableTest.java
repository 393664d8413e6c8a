package io.github.etcdbootstrap.owner.up.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.hosts.support.BadDay;
import io.github.etcdbootstrap.hosts.support.Jobs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries every job on every bad day in memory, and cuts it at every call to a host. Of the cuts,
 * lasting faults, damaged files and second machines it takes some fixed cells. `-Dfleet.stride=N`
 * adds one in N, which `-Dfleet.seed` draws. `-Dfleet.cells=PATTERN` selects cells by their names.
 */
@Tag(TestClasses.SLOW)
class FleetTableTest {
  private static final Path KNOWN_FAILURES = Path.of("src/test/resources/known-failures.txt");
  private static final Path TRANSCRIPTS = Path.of("target/fleet");
  private static final Optional<String> SELECTED =
      Optional.ofNullable(System.getProperty("fleet.cells"));

  /** The sample has one of this many cells. With 0 it has only the fixed ones. */
  private static final int STRIDE = Integer.getInteger("fleet.stride", 0);

  private static final Predicate<FleetCell> SAMPLE_OF_DAYS =
      cell -> cell.name().hashCode() % 20 == 0;

  /** The cells that each sample has. */
  private static final Set<String> ALWAYS =
      Set.of(
          "up.PASSWORD.WRONG_BYTE",
          "new-laptop.TOKEN.CUT_SHORT",
          "remove-member.THEN_OLDER_SEED",
          "stolen-laptop.THEN_OLDER_SEED",
          "reboot-one.K3S_EXITS.target",
          "reboot-one.K3S_HANGS.target",
          "replace.K3S_HANGS.target",
          "restore-volume.DISK_FULL.agent",
          "stolen-laptop.DISK_FULL.agent",
          "k3s-certificates.K3S_FAILS_AT_START.servers",
          "k3s-upgrade.K3S_FAILS_AT_START.agents");

  @Test
  void theRulesHoldInASampleOfJobsAndBadDays() {
    check(jobs().flatMap(FleetCell::days).filter(SAMPLE_OF_DAYS).toList());
  }

  @Test
  @Tag(TestClasses.FLEET)
  void theRulesHoldForAllOtherJobsAndBadDays() {
    check(jobs().flatMap(FleetCell::days).filter(SAMPLE_OF_DAYS.negate()).toList());
  }

  @Test
  void everyJobGetsDoneUnlessItListsTheFault() {
    check(sampled(jobs().flatMap(FleetCell::faults)));
  }

  @Test
  void noDamagedFileCostsASecretOrAJob() {
    Stream<FleetJob> all = Stream.concat(Stream.of(FleetJobs.UP, FleetJobs.NEW_LAPTOP), jobs());
    check(sampled(all.flatMap(FleetCell::damages)));
  }

  @Test
  void noMachineWithAnOlderSeedUndoesAJob() {
    check(sampled(jobs().flatMap(FleetCell::machines)));
  }

  @Test
  @Tag(TestClasses.FLEET)
  void everyJobCanBeCutAtEveryCall() {
    check(sampled(jobs().flatMap(FleetCell::cuts)));
  }

  @Test
  @Tag(TestClasses.FLEET)
  void aJobReachesItsGoalAfterAnotherWasCut() {
    check(sampled(jobs().flatMap(FleetCell::pairs)));
  }

  /** In these jobs an answer that is taken for "none" would lose a volume. */
  @Test
  @Tag(TestClasses.FLEET)
  void noQuestionWithoutAnAnswerLosesData() {
    check(
        sampled(
            jobs()
                .filter(job -> job.toString().matches("new-card|replace|restore-survivor"))
                .flatMap(FleetCell::questions)));
  }

  private static List<FleetCell> sampled(Stream<FleetCell> cells) {
    Random random = new Random(Long.getLong("fleet.seed", 1));

    return cells
        .filter(
            cell ->
                SELECTED.isPresent()
                    || ALWAYS.contains(cell.name())
                    || STRIDE > 0 && random.nextInt(STRIDE) == 0)
        .toList();
  }

  @Test
  void hasEachRowAndColumnOfTheTestHosts() {
    assertThat(FleetJobs.all())
        .map(FleetJob::toString)
        .containsAll(Jobs.all().stream().map(row -> row.name).toList());
    assertThat(Stream.of(FleetDay.values()).map(Enum::name))
        .containsAll(Stream.of(BadDay.values()).map(Enum::name).toList());
  }

  /** Returns the jobs with whose name a selected cell can begin. */
  private static Stream<FleetJob> jobs() {
    return FleetJobs.all().stream()
        .filter(
            job -> {
              Matcher name = Pattern.compile(SELECTED.orElse(".*")).matcher(job + ".");
              return name.matches() || name.hitEnd();
            });
  }

  private static void check(List<FleetCell> all) {
    List<String> known = Unchecked.of(() -> Files.readAllLines(KNOWN_FAILURES));
    List<FleetCell> cells =
        all.stream().filter(cell -> cell.name().matches(SELECTED.orElse(".*"))).toList();
    List<String> wrong =
        cells.parallelStream()
            .flatMap(cell -> judge(cell, known.contains(cell.name())).stream())
            .toList();
    System.out.printf("%d cells, %d wrong%n", cells.size(), wrong.size());
    if (!wrong.isEmpty()) {
      String first = wrong.get(0).split(":")[0];
      throw new AssertionError(
          "%s%n%nTo repeat the first: mvn -pl bootstrap test -Dtest=FleetTableTest -Dfleet.cells=%s%nAll are in %s. This led to it:%n%s"
              .formatted(
                  String.join("\n", wrong),
                  first,
                  TRANSCRIPTS,
                  Unchecked.of(() -> Files.readString(TRANSCRIPTS.resolve(first)))));
    }
  }

  private static Optional<String> judge(FleetCell cell, boolean isKnownToFail) {
    FleetOwner owner = cell.run();
    if (owner.judge.findings.isEmpty() != isKnownToFail) {
      return Optional.empty();
    }
    Unchecked.of(
        () ->
            Files.write(
                Files.createDirectories(TRANSCRIPTS).resolve(cell.name()), owner.transcript));
    return Optional.of(
        cell.name()
            + ": "
            + (isKnownToFail
                ? "passes, so delete it from " + KNOWN_FAILURES
                : String.join("; ", owner.judge.findings)));
  }
}
