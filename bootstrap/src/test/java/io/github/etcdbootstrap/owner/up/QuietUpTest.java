package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds what `up` does to a cluster that needs nothing. */
@Tag(TestClasses.SLOW)
class QuietUpTest {
  private static final int MOST_CALLS = 8;

  @Test
  void asksEachPiLittle() {
    ModelFleet fleet = ModelFleets.complete();
    fleet.type("up --k3s-address 192.168.7.50").expect(0);
    fleet.rest();

    ModelRun run = fleet.type("up").expect(0);

    for (ModelPi pi : fleet.pis.subList(0, 4)) {
      assertThat(run.calls("^" + pi + " ")).hasSizeBetween(1, MOST_CALLS);
    }
  }

  /** A question without an answer must not be taken for a no. */
  @Test
  void restartsAndRemovesNothingWhicheverCallFails() {
    int calls = ModelFleets.complete().type("up").calls().size();
    for (int failing = 0; failing < calls; failing++) {
      ModelFleet fleet = ModelFleets.complete();
      AtomicInteger left = new AtomicInteger(failing);
      List<Map<String, Object>> before = fleet.pis.stream().map(ModelPi::state).toList();
      fleet.observers.add(
          new ModelFleet.Observer() {
            @Override
            public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
              return Optional.of(new Commands.Outcome(call.toString(), 137, "", "Killed"))
                  .filter(any -> left.getAndDecrement() == 0);
            }
          });

      ModelRun run = fleet.type("up");

      assertThat(fleet.pis.stream().map(ModelPi::state).toList().equals(before))
          .as("%s fails: %s", run.calls().get(failing), run)
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 30})
  void needsTwelveRoundsForAnyNumberOfAgents(int agents) {
    ModelFleet fleet = ModelFleets.complete();
    fleet
        .type(
            Stream.generate(() -> " --agent " + fleet.addPi().login())
                .limit(agents - 1)
                .collect(Collectors.joining("", "up", "")))
        .expect(0);

    ModelRun run = fleet.type("up").expect(0);

    System.out.printf("%d agents: %d rounds, %d calls%n", agents, run.rounds(), run.calls().size());
    assertThat(run.rounds()).as("%s", run.calls()).isLessThanOrEqualTo(12);
    assertThat(run.pisOf("lock")).startsWith(1, 2, 3).hasSize(3 + agents);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up",
        "up --plan",
        "up root@192.168.7.13",
        "up root@192.168.7.14",
        "up --volume-copies off",
        "host remove x-k3s-m-3 --yes"
      })
  void waitsOnceForAllSilentPis(String line) {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    Stream.of(3, 4, 7).map(fleet::pi).forEach(ModelPi::cutPower);

    assertThat(fleet.type(line).timeouts()).isEqualTo(1);
  }
}
