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

/** Kills runs that change the membership or take over a cluster before every change. */
@Tag("stops")
@Covers("member/change/")
class StoppedMembershipHostsTest {

  private static Stream<StopScenario> scenarios() {
    return Sample.of(1, List.of(StopScenario.LOST_DATA, StopScenario.TAKE_OVER));
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void rerunLeavesWhatAnUndisturbedRunLeaves(StopScenario scenario) {
    new Stops(scenario, "changes", false, 2).rerunLeavesWhatAnUndisturbedRunLeaves();
  }
}
