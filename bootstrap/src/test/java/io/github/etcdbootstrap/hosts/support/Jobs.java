package io.github.etcdbootstrap.hosts.support;

import java.util.List;
import java.util.stream.Stream;

/** The rows of the table of jobs: everything that `up` can change. */
public final class Jobs {
  public static final String REGISTRIES =
      "mirrors:\n  example.org:\n    endpoint: [\"https://mirror.example.org\"]\n";

  private Jobs() {}

  public static List<JobRow> all() {
    return Stream.of(MachineJobs.all(), EtcdJobs.all(), K3sJobs.all())
        .flatMap(List::stream)
        .toList();
  }
}
