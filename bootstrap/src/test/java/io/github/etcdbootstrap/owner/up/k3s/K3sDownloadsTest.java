package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

/** All hosts download K3s before the first one takes its turn. */
class K3sDownloadsTest {
  private static final String NEXT = "v1.35.1+k3s1";
  private static final String UPGRADE = K3sFleets.INSTALL + " --k3s-version " + NEXT;
  private static final String DOWNLOADS = "k3s-download v";

  private ModelFleet fleet = ModelFleets.complete();

  private void assertNothingIsStaged() {
    assertThat(fleet.pis).noneMatch(pi -> pi.has(ModelK3s.STAGING));
  }

  @Test
  void anUpgradeDownloadsOnceOnEachNodeBeforeAServerGoesDown() {
    ModelRun run = fleet.type(UPGRADE).expect(0);

    assertThat(run.pisOf(DOWNLOADS + "|" + K3sFleets.STARTS))
        .containsExactly(1, 2, 3, 4, 1, 2, 3, 4);
    assertNothingIsStaged();
  }

  @Test
  void noServerGoesDownIfOneCannotDownload() {
    fleet.pi(3).write("/run/offline", "yes");

    ModelRun run =
        fleet
            .type(UPGRADE)
            .expect(ExitCode.FAILED)
            .says("x-k3s-m-3: K3s " + NEXT + " could not be downloaded");

    assertThat(run.pisOf(K3sFleets.STARTS)).isEmpty();
    assertNothingIsStaged();
  }

  @Test
  void anAgentThatCannotDownloadIsNamedFirstAndHoldsUpNoOtherPi() {
    fleet = ModelFleets.withTwoAgents();
    fleet.pi(4).write("/run/offline", "yes");

    ModelRun run = fleet.type(UPGRADE).expect(ExitCode.FAILED);

    assertThat(run.out())
        .containsSubsequence(
            "warning: x-k3s-m-4: K3s", "upgrading K3s to", "error: x-k3s-m-4: K3s");
    assertThat(run.pisOf(K3sFleets.STARTS)).containsExactly(1, 2, 3, 7);
    assertNothingIsStaged();
  }

  @Test
  void aFirstInstallationDownloadsWhileThePisArePreparedOnceTheOwnerHasAgreed() {
    fleet = ModelFleets.etcd(3);
    assertThat(fleet.type("up --k3s").pisOf(DOWNLOADS)).isEmpty();

    fleet.pi(3).answer("program k3s.*", ExitCode.FAILED, "it is not ready");
    assertThat(fleet.type(K3sFleets.INSTALL).expect(ExitCode.FAILED).pisOf(DOWNLOADS)).hasSize(3);
  }

  @Test
  void allServersGetOneVersionAlthoughTheChannelMoves() {
    fleet = ModelFleets.etcd(3);
    fleet.pi(1).k3sFault = pi -> ModelK3s.Fault.WAITS;
    fleet.type(K3sFleets.INSTALL).expect(ExitCode.FAILED);
    assertNothingIsStaged();

    fleet.pi(1).k3sFault = pi -> ModelK3s.Fault.NONE;
    fleet.pi(1).k3s().restart();
    fleet.pis.forEach(
        pi -> pi.answer("k3s-version channel.*", 0, "https://github.com/tag/" + NEXT));
    fleet.type(K3sFleets.INSTALL).expect(0);

    assertThat(K3sFleets.members(fleet))
        .allMatch(pi -> pi.k3s().version().equals(ModelFleets.K3S_VERSION));
  }

  /** A failure of the second server would stop the third if they took turns. */
  @Test
  void onlyTheFirstServerOfAFirstInstallationHasATurnOfItsOwn() {
    fleet = ModelFleets.etcd(3);
    fleet.pi(2).k3sFault = pi -> ModelK3s.Fault.CRASHES;

    fleet.type(K3sFleets.INSTALL).expect(ExitCode.FAILED);

    assertThat(fleet.pi(3).k3s().isReady()).isTrue();
  }

  @Test
  void addedServersTakeTurns() {
    fleet.type("up --yes %s %s".formatted(fleet.pi(5).login(), fleet.pi(6).login())).expect(0);
    fleet.pi(5).k3sFault = pi -> ModelK3s.Fault.CRASHES;

    assertThat(fleet.type(K3sFleets.INSTALL).expect(ExitCode.FAILED).pisOf(K3sFleets.STARTS))
        .containsExactly(5);
    assertNothingIsStaged();
  }

  @Test
  void plainUpDeletesTheDownloadOfAnInterruptedRun() {
    fleet.pi(2).write(ModelK3s.STAGING + "/version", NEXT);

    assertThat(fleet.type("up").expect(0).pisOf(K3sFleets.STARTS)).isEmpty();
    assertNothingIsStaged();
  }

  @Test
  void anOutageOfTheChannelIsNotBlamedOnTheOwner() {
    fleet = ModelFleets.etcd(3);
    fleet.pis.forEach(
        pi ->
            pi.answer(
                "k3s-version channel.*", 22, "curl: (22) The requested URL returned error: 503"));

    fleet
        .type(K3sFleets.INSTALL)
        .expect(ExitCode.FAILED)
        .says("try again later", "--k3s-version")
        .neverSays("Internet connection");
  }
}
