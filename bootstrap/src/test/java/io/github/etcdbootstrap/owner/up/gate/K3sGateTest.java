package io.github.etcdbootstrap.owner.up.gate;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.k3s.K3sFleets;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries the rule for restarts of K3s with a new registries.yaml, which each server has to read. */
class K3sGateTest {
  private static ModelFleet needingRestarts(int servers) {
    ModelFleet fleet = ModelFleets.servers(servers);
    K3sFleets.saveInSeed(
        fleet,
        Seed.REGISTRIES,
        "mirrors:\n  docker.io:\n    endpoint: [\"https://mirror.example\"]\n");
    return fleet;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void restartsEachServerOnceIfAllAreReady(int servers) {
    assertThat(needingRestarts(servers).type("up").expect(0).pisOf(STARTS))
        .hasSize(servers)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void restartsNoneWhileOneIsOff(int servers) {
    ModelFleet fleet = needingRestarts(servers);
    fleet.pi(servers).cutPower();

    ModelRun run = fleet.type("up");

    assertThat(run.exit()).isNotZero();
    assertThat(run.pisOf(STARTS + "|k3s-trial")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aServerThatIsDownGoesFirst(int servers) {
    ModelFleet fleet = needingRestarts(servers);
    ModelPi last = fleet.pi(servers);
    last.k3sFault = pi -> pi.has(ModelK3s.REGISTRIES) ? ModelK3s.Fault.NONE : ModelK3s.Fault.WAITS;
    last.k3s().restart();
    fleet.rest();

    assertThat(fleet.type("up").expect(0).pisOf(STARTS)).hasSize(servers).startsWith(servers);
  }

  @Test
  void aServerOfUnknownStateIsNeitherDownNorReady() {
    ModelFleet fleet = needingRestarts(3);
    fleet.pi(2).answer("k3s check.*", 137, "");

    assertThat(fleet.type("up").expect(ExitCode.FAILED).pisOf(STARTS)).isEmpty();
  }

  @Test
  void asksAgainBeforeEachRestart() {
    ModelFleet fleet = needingRestarts(3);
    fleet.pi(1).afterCall("k3s-trial end.*", fleet.pi(3).k3s()::stop);

    assertThat(
            fleet
                .type("up")
                .says("refused: K3s keeps running on x-k3s-m-2", "not ready: x-k3s-m-3")
                .pisOf(STARTS))
        .containsExactly(1);
  }

  @Test
  void undoesAChangeThatFailsAndLeavesTheOthersAlone() {
    ModelFleet fleet = needingRestarts(3);
    fleet.pi(1).k3sFault =
        pi -> pi.has(ModelK3s.REGISTRIES) ? ModelK3s.Fault.WAITS : ModelK3s.Fault.NONE;

    ModelRun run = fleet.type("up").expect(ExitCode.FAILED).says("was undone", "To take it back");

    assertThat(run.pisOf(STARTS)).containsExactly(1, 1);
    assertThat(fleet.pi(1).k3s().isReady()).isTrue();
  }
}
