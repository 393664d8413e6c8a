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

  /** A sample has one of this many points. */
  private static final int STRIDE = 23;

  public void rerunLeavesWhatAnUndisturbedRunLeaves() {
    var outcome =
        Sample.SEED.isEmpty()
            ? new StopEverywhere(scenario, points, powerCut, FROM, 1).run(fleets)
            : new StopEverywhere(scenario, points, powerCut, 1 + Sample.SEED.get() % STRIDE, STRIDE)
                .run(1);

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
