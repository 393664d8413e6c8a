package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.StopScenario;
import io.github.etcdbootstrap.hosts.support.Stops;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills runs that change the membership or take over a cluster before every change. */
@Tag("stops")
@Covers("member/change/")
class StoppedMembershipHostsTest {

  @ParameterizedTest
  @EnumSource(names = {"LOST_DATA", "TAKE_OVER"})
  void rerunLeavesWhatAnUndisturbedRunLeaves(StopScenario scenario) {
    new Stops(scenario, "changes", false, 2).rerunLeavesWhatAnUndisturbedRunLeaves();
  }
}
