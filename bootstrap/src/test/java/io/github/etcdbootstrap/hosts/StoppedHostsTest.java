package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Sample;
import io.github.etcdbootstrap.hosts.support.StopScenario;
import io.github.etcdbootstrap.hosts.support.Stops;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills runs that concern a single host at every write. The property `stop.scenario` selects one
 * scenario, see test-fixtures/stop-everywhere.
 */
@Tag("stops")
@Covers("member/change/")
class StoppedHostsTest {
  private static final String ONE = System.getProperty("stop.scenario");

  private static Stream<Stops> stops() {
    return ONE == null ? Sample.of(2, always()) : Stream.of(one());
  }

  private static List<Stops> always() {
    return List.of(
        new Stops(StopScenario.FIRST_INSTALL, "writes", false, 3),
        new Stops(StopScenario.FIRST_INSTALL, "changes", true, 3),
        new Stops(StopScenario.NOTHING_TO_DO, "all", false, 1),
        new Stops(StopScenario.LOCAL_REPAIR, "writes", false, 3),
        new Stops(StopScenario.RESTORE, "changes", false, 3),
        new Stops(StopScenario.DEFRAG, "writes", false, 3));
  }

  private static Stops one() {
    return new Stops(
        StopScenario.called(ONE),
        System.getProperty("stop.points", "all"),
        Boolean.getBoolean("stop.powercut"),
        Integer.getInteger("stop.fleets", 3));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stops")
  void rerunLeavesWhatAnUndisturbedRunLeaves(Stops stops) {
    stops.rerunLeavesWhatAnUndisturbedRunLeaves();
  }
}
