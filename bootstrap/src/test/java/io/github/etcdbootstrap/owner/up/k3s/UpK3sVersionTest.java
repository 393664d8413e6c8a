package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.INSTALL;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.editService;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.runVersion;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

/** Upgrades three servers and an agent, which run v1.34.3. */
class UpK3sVersionTest {
  private static final String NEXT = "v1.35.1+k3s1";

  private final ModelFleet fleet = ModelFleets.complete();

  private ModelRun upgrade(String version) {
    return fleet.type(INSTALL + " --k3s-version " + version);
  }

  @Test
  void takesASnapshotAndThenEachMinorVersionWithTheOptionsOfTheServer() {
    editService(fleet, 3, "--disable traefik");
    fleet
        .pi(1)
        .answer(
            "k3s-version channel v1.35",
            0,
            "https://github.com/k3s-io/k3s/releases/tag/v1.35.3%2Bk3s1");

    ModelRun run = upgrade("v1.36.1+k3s1").expect(0);

    assertThat(run.calls(" snapshot|" + STARTS).get(0)).contains("snapshot");
    assertThat(run.pisOf(STARTS)).containsExactly(1, 2, 3, 1, 2, 3, 4);
    assertThat(run.calls(STARTS).subList(0, 3)).allMatch(call -> call.endsWith(" v1.35.3+k3s1"));
    assertThat(run.pisOf("k3s-download v|" + STARTS)).startsWith(1, 2, 3, 1, 2, 3, 1, 2, 3, 4, 1);
    assertThat(fleet.pi(3).k3s().version()).isEqualTo("v1.36.1+k3s1");
    assertThat(fleet.pi(3).k3s().arguments()).contains("--disable=traefik");
  }

  /** Kubernetes allows three minor versions between agents and servers. */
  @Test
  void upgradesAgentsBeforeTheyAreTooOldForTheServers() {
    runVersion(fleet, 4, "v1.31.1+k3s1");

    assertThat(upgrade(NEXT).expect(0).pisOf(STARTS)).containsExactly(4, 1, 2, 3, 4);
  }

  @Test
  void leavesTheServersAloneIfAnAgentCannotFollow() {
    runVersion(fleet, 4, "v1.31.1+k3s1");
    fleet.pi(4).cutPower();

    assertThat(
            upgrade(NEXT)
                .expect(ExitCode.FAILED)
                .says("too new for x-k3s-m-4 (v1.31.1")
                .pisOf(STARTS))
        .isEmpty();
  }

  @Test
  void refusesAnOlderVersion() {
    assertThat(
            upgrade("v1.34.0+k3s1")
                .expect(ExitCode.WRONG_INPUT)
                .says(Phrases.OLDER_VERSION_SUCH_AS)
                .pisOf(STARTS))
        .isEmpty();
  }

  @Test
  void stopsWhenAServerIsNotReady() {
    fleet.pi(1).k3sFault = pi -> ModelK3s.Fault.WAITS;

    assertThat(
            upgrade("v1.36.1+k3s1")
                .expect(ExitCode.FAILED)
                .says("--k3s-version v1.36.1+k3s1")
                .pisOf(STARTS))
        .containsExactly(1);
  }
}
