package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The points at which the runs of a scenario are killed.
 *
 * @param points the kind of points that count
 * @param powerCut whether the power goes with the process
 * @param fleets the number of fleets of test hosts that share the work
 */
public record Stops(StopScenario scenario, String points, boolean powerCut, int fleets) {
  /** The first point, for continuing an earlier run. */
  private static final int FROM = Integer.getInteger("stop.from", 1);

  public void rerunLeavesWhatAnUndisturbedRunLeaves() {
    var outcome = new StopEverywhere(scenario, points, powerCut, FROM).run(fleets);

    System.out.printf(
        "%s: stopped at %d points, %d failed%n",
        this, outcome.stops().size(), outcome.failures().size());
    assertThat(outcome.failures()).isEmpty();
    assertThat(outcome.stops()).isNotEmpty();
  }

  @Override
  public String toString() {
    return scenario + ", points: " + points + (powerCut ? ", with power cuts" : "");
  }
}
