package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of the cells, which are saved in a folder after each one. */
public final class JobTable {
  private final Path folder;
  private final List<JobRow> jobs;
  private final Map<String, String> cells = new HashMap<>();
  private final List<String> faults = new ArrayList<>();

  public JobTable(Path folder, List<JobRow> jobs) {
    this.folder = folder;
    this.jobs = jobs;
  }

  /** Runs a cell, and saves its result and its transcript. */
  public void fill(JobCluster cluster, JobRow job, BadDay day) {
    JobCell cell = new JobCell(cluster, job, day);
    List<String> findings = cell.run();
    String finding = findings.isEmpty() ? "ok" : "**" + String.join("; ", findings) + "**";
    String result = "%s %s %d s".formatted(finding, cell.exits(), cell.seconds());
    String name = name(job, day);
    System.out.println(name + ": " + result);
    synchronized (this) {
      cells.put(name, result);
      findings.forEach(found -> faults.add(name + ": " + found));
      save(name + ".log", result + "\n" + cell.transcript() + "\n");
      save("table.md", toString());
    }
  }

  public synchronized List<String> faults() {
    return List.copyOf(faults);
  }

  private static String name(JobRow job, BadDay day) {
    return job.name + "." + day;
  }

  private void save(String file, String text) {
    try {
      Files.writeString(Files.createDirectories(folder).resolve(file), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns Markdown. A cell has its finding, the exit code of each command, and its time. */
  @Override
  public synchronized String toString() {
    return line("job", day -> day.title)
        + line("---", day -> "---")
        + jobs.stream()
            .map(job -> line(job.name, day -> cell(job, day)))
            .collect(Collectors.joining());
  }

  private String cell(JobRow job, BadDay day) {
    return job.senseless.containsKey(day)
        ? "n/a: " + job.senseless.get(day)
        : cells.getOrDefault(name(job, day), "not run");
  }

  private static String line(String first, Function<BadDay, String> cell) {
    return Stream.concat(Stream.of(first), Stream.of(BadDay.values()).map(cell))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
