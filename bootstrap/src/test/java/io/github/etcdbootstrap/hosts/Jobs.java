package io.github.etcdbootstrap.hosts;

import java.util.List;
import java.util.stream.Stream;

/** The rows of the table of jobs: everything that `up` can change. */
final class Jobs {
  private Jobs() {}

  static List<JobRow> all() {
    return Stream.of(MachineJobs.all(), EtcdJobs.all(), K3sJobs.all())
        .flatMap(List::stream)
        .toList();
  }
}
