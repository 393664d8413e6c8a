package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The jobs that have ended with 0, and whose result plain `up` has to leave as it is. */
final class FinishedJobs {
  private final ModelFleet fleet;
  private final Map<String, FleetJob> finished = new LinkedHashMap<>();

  /** The jobs that were begun and not finished. A later `up` may go on with them. */
  private final Map<String, FleetJob> unfinished = new LinkedHashMap<>();

  FinishedJobs(ModelFleet fleet) {
    this.fleet = fleet;
  }

  FinishedJobs copyFor(ModelFleet other) {
    FinishedJobs copy = new FinishedJobs(other);
    copy.finished.putAll(finished);
    copy.unfinished.putAll(unfinished);
    return copy;
  }

  void begin(FleetJob job) {
    unfinished.put(job.toString(), job);
  }

  /**
   * Forgets the result of an earlier job with the same name, which this job is meant to replace.
   */
  void supersede(FleetJob job) {
    finished.remove(job.toString());
  }

  void finish(FleetJob job) {
    unfinished.remove(job.toString());
    if (!job.leavesPisDown) {
      finished.put(job.toString(), job);
    }
  }

  /** Returns those whose result can be seen now. A sick Pi may lose any result when it restarts. */
  List<FleetJob> inEffect() {
    if (fleet.pis.stream().anyMatch(pi -> pi.sickness().isPresent())) {
      return List.of();
    }
    List<Integer> running = fleet.pis.stream().filter(pi -> pi.isOn).map(pi -> pi.number).toList();
    return finished.values().stream()
        .filter(job -> unfinished.values().stream().noneMatch(other -> areOpposite(job, other)))
        .filter(job -> job.done.test(fleet, running))
        .toList();
  }

  private static boolean areOpposite(FleetJob one, FleetJob other) {
    return takesBack(one, other) || takesBack(other, one);
  }

  private static boolean takesBack(FleetJob one, FleetJob other) {
    return other.back.map(FleetJob::toString).equals(Optional.of(one.toString()));
  }
}
