package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.BadDay;
import io.github.etcdbootstrap.hosts.support.JobCluster;
import io.github.etcdbootstrap.hosts.support.JobRow;
import io.github.etcdbootstrap.hosts.support.JobTable;
import io.github.etcdbootstrap.hosts.support.Jobs;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries each job of `up` on each bad day. The table and a transcript of each cell are saved in
 * `target/jobs`.
 *
 * <p>`-Djobs.cells=update,.*HOST_TYPED,replace.MEMBER_OFF` selects cells, in this order, by
 * patterns for a job or for JOB.DAY. `-Djobs.clusters=N` sets how many clusters work side by side,
 * and `-Dlaptop.jar=FILE` tries another build.
 */
@Tag("jobs")
public class JobsHostsTest {
  private static final String CELLS = System.getProperty("jobs.cells", ".*");
  private static final int CLUSTERS =
      Integer.getInteger("jobs.clusters", Runtime.getRuntime().availableProcessors() * 3);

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
