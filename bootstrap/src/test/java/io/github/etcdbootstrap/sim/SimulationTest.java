package io.github.etcdbootstrap.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.sim.Event.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs some histories of each kind and size. `test-fixtures/simulate` runs any number of them. */
@Tag(TestClasses.SLOW)
class SimulationTest {
  private static final int EACH = 2;

  static Stream<Arguments> kindsAndSizes() {
    return Stream.of(Kind.values())
        .flatMap(kind -> InstalledCards.sizes().stream().map(hosts -> Arguments.of(kind, hosts)));
  }

  @ParameterizedTest(name = "{0}, {1} hosts")
  @MethodSource("kindsAndSizes")
  void allRulesHoldInRandomHistories(Kind kind, int hosts) {
    List<Finding> findings = new Batch(kind, hosts, 0, EACH, Broken.NOTHING).all();
    assertThat(findings).as(() -> findings.get(0).text()).isEmpty();
  }

  @Test
  void aHistoryThatCrashesFailsItsBatch() {
    Batch withoutHosts = new Batch(Kind.SHARED, -1, 0, EACH, Broken.NOTHING);

    assertThatThrownBy(withoutHosts::all).isInstanceOf(RuntimeException.class);
  }

  /** In this history, the power is cut between the two births, and the lost members come back. */
  @Test
  void anInterruptedRestoreIsTakenBackIfTheQuorumReturns() {
    List<String> story = new ArrayList<>();
    History history = History.of(41309842, Kind.RESTORING, 3, Broken.NOTHING);

    assertThat(new Simulation(history, Broken.NOTHING, story).run()).isEmpty();
    assertThat(story).anyMatch(line -> line.endsWith(FinalRuns.RESTORE_NOT_NEEDED));
  }

  /** In this history, an interrupted rejoin leaves a learner that blocks another repair. */
  @Test
  void anInterruptedRejoinIsFinishedOnceTheQuorumReturns() {
    List<String> story = new ArrayList<>();
    History history = History.of(23593904, Kind.RESTORING, 5, Broken.NOTHING);

    assertThat(new Simulation(history, Broken.NOTHING, story).run()).isEmpty();
    assertThat(story).anyMatch(line -> line.endsWith("etcd adds only one member at a time"));
  }

  /**
   * Two of five members have to be replaced, one after the other. Ten minutes are enough for the
   * one that waits.
   */
  @Test
  void aRunThatWaitsForTheLockGetsIt() {
    SimWorld world = new SimWorld(Kind.SHARED, 5, 7, Broken.NOTHING, null);
    Adversary adversary = new Adversary(world);
    world.pis.forEach(InstalledCards::card);
    assertAllEndHealthy(world);
    Stream.of(1, 2).forEach(host -> adversary.act(new Event(Act.DELETE_DATA, host, 0, 0, 11)));
    adversary.time(5);

    assertAllEndHealthy(world);
  }

  private static void assertAllEndHealthy(SimWorld world) {
    List<Run> runs = world.pis.stream().map(pi -> new Run(world, pi)).toList();
    Run.together(runs);
    assertThat(runs).extracting(run -> run.end).containsOnly(Run.End.HEALTHY);
  }
}
