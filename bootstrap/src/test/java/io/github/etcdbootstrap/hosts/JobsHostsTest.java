package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.BadDay;
import io.github.etcdbootstrap.hosts.support.JobCluster;
import io.github.etcdbootstrap.hosts.support.JobRow;
import io.github.etcdbootstrap.hosts.support.JobTable;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.Sample;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries each job of `up` on each bad day. The table and a transcript of each cell are saved in
 * `target/jobs`. As a {@link Sample}, it has each bad day once, and the jobs that no other case
 * runs.
 *
 * <p>`-Djobs.cells=update,.*HOST_TYPED,replace.MEMBER_OFF` selects cells, in this order, by
 * patterns for a job or for JOB.DAY. `-Djobs.clusters=N` sets how many clusters work side by side,
 * and `-Dlaptop.jar=FILE` tries another build.
 */
@Tag("jobs")
@Covers({
  "owner/command/*Commands",
  "owner/up/gate/",
  "owner/up/step/",
  "sh/ssh/gate",
  "tests/*Jobs",
  "tests/JobCell",
  "tests/JobCluster",
  "tests/JobJudge"
})
public class JobsHostsTest {
  private static final List<String> BAD_DAYS =
      List.of(
          "new-card.MEMBER_OFF",
          "volume-copies.AGENT_OFF",
          "reboot-one.HOST_TYPED",
          "reboot-all.MEMBER_DIES",
          "k3s.LAPTOP_DIES");
  private static final String CELLS =
      System.getProperty("jobs.cells", Sample.SEED.isPresent() ? String.join(",", sample()) : ".*");
  private static final int CLUSTERS =
      Integer.getInteger(
          "jobs.clusters",
          Sample.SEED.isPresent() ? 1 : Runtime.getRuntime().availableProcessors() * 3);

  private record Cell(JobRow job, BadDay day) {
    boolean fits(String pattern) {
      return job.name.matches(pattern) || (job.name + "." + day).matches(pattern);
    }
  }

  private final List<JobRow> jobs = Jobs.all();
  private final JobTable table = new JobTable(Path.of("target", "jobs"), jobs);

  @Test
  void eachJobIsSafeOnEachBadDay() {
    Queue<Cell> cells = new ConcurrentLinkedQueue<>(selected());
    assertThat(cells).as("the cells that fit " + CELLS).isNotEmpty();

    List<JobCluster> clusters =
        Stream.generate(JobCluster::new).limit(Math.min(CLUSTERS, cells.size())).toList();
    clusters.stream()
        .map(cluster -> Background.begin(() -> workOff(cells, cluster)))
        .toList()
        .forEach(Background::end);

    System.out.println(table);
    assertThat(table.faults()).isEmpty();
  }

  /** Returns the names of the cells for `./test --all`. */
  static List<String> sample() {
    List<String> elsewhere = jobsOfOtherCases();
    Stream<String> left =
        Jobs.all().stream()
            .filter(job -> !elsewhere.contains(job.name))
            .map(job -> job.name + "." + BadDay.TYPED_AGAIN);
    return Stream.concat(left, BAD_DAYS.stream()).toList();
  }

  static List<String> jobsOfOtherCases() {
    return TestClasses.all().stream()
        .flatMap(
            test ->
                TestClasses.cases(test).stream()
                    .filter(
                        method -> !TestClasses.tags(test, method).contains(TestClasses.VARIANTS)))
        .flatMap(method -> Stream.ofNullable(method.getAnnotation(RunsJobs.class)))
        .flatMap(runs -> Stream.of(runs.value()))
        .toList();
  }

  private List<Cell> selected() {
    List<Cell> all =
        jobs.stream()
            .flatMap(job -> Stream.of(BadDay.values()).map(day -> new Cell(job, day)))
            .filter(cell -> !cell.job().senseless.containsKey(cell.day()))
            .toList();
    return Stream.of(CELLS.split(","))
        .flatMap(pattern -> all.stream().filter(cell -> cell.fits(pattern)))
        .distinct()
        .toList();
  }

  private JobCluster workOff(Queue<Cell> cells, JobCluster cluster) {
    try (cluster) {
      cluster.build();
      for (Cell cell = cells.poll(); cell != null; cell = cells.poll()) {
        table.fill(cluster, cell.job(), cell.day());
      }
      return cluster;
    }
  }
}
