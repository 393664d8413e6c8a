package io.github.etcdbootstrap.owner.up.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.owner.up.k3s.K3sFleets;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of the gate for a node whose K3s hangs or is down. */
class SickNodeTest {
  private static final String RESTART = "ssh root@192.168.7.12 rc-service k3s restart";
  private static final String DOWN = "take-down|" + K3sFleets.STARTS;

  private final ModelFleet fleet = ModelFleets.complete();

  private void inflict(int pi, LastingFault fault) {
    fleet.pi(pi).inflict(fault);
    fleet.rest();
  }

  private void expireIn(int days) {
    fleet
        .pis
        .subList(0, 3)
        .forEach(pi -> pi.k3s().expireAt(ModelFleet.START.plus(Duration.ofDays(days))));
  }

  @Test
  void plainUpOnlyPrintsTheRestartOfAHungServer() {
    inflict(2, LastingFault.K3S_HANGS);
    expireIn(5);

    assertThat(fleet.type("up").expect(ExitCode.FAILED).says(RESTART).pisOf(DOWN)).isEmpty();
    K3sFleets.saveInSeed(fleet, Seed.REGISTRIES, Jobs.REGISTRIES);
    assertThat(fleet.type("up").says("it may only be slow").pisOf(DOWN)).isEmpty();
  }

  @Test
  void thePlanRefusesToRestartAHungAgentUnlessAnUpgradeComesFirst() {
    inflict(4, LastingFault.K3S_HANGS);
    K3sFleets.saveInSeed(fleet, Seed.REGISTRIES, Jobs.REGISTRIES);
    String upgrade = "up --k3s --k3s-version v1.35.1+k3s1";

    fleet.type("up --plan").expect(ExitCode.REFUSED).says("it may only be slow");
    fleet.type(upgrade + " --plan").neverSays("refused: ");
    fleet.type(upgrade, "yes").expect(0);
  }

  @Test
  void thePlanSeesNoFurtherThanTheRestartOfAHungServer() {
    inflict(2, LastingFault.K3S_HANGS);

    fleet.type("up --plan --k3s --k3s-extra-args --disable=runtimes").says("More may follow");
  }

  @Test
  void aHungServerStaysOnWhileAnotherHangsAndThePlanSaysSo() {
    inflict(2, LastingFault.K3S_HANGS);
    inflict(3, LastingFault.K3S_HANGS);

    fleet.type("host reboot x-k3s-m-3 --plan").says("refused: ", RESTART);
    assertThat(
            fleet
                .type("host reboot x-k3s-m-3 --yes")
                .expect(ExitCode.FAILED)
                .pisOf(DOWN + "|snapshot"))
        .isEmpty();
  }

  @Test
  void onlyANodeThatIsDownRebootsWhileAnotherIsSick() {
    inflict(4, LastingFault.K3S_EXITS);
    assertThat(fleet.type("host reboot x-k3s-m-3 --yes").says("not ready: x-k3s-m-4").pisOf(DOWN))
        .isEmpty();

    inflict(3, LastingFault.K3S_EXITS);
    fleet.pi(3).afterCall("take-down.*", fleet.pi(3)::cure);
    ModelRun run = fleet.type("host reboot x-k3s-m-3", "yes").expect(ExitCode.FAILED);

    assertThat(run.out())
        .containsSubsequence(
            "its node is not drained",
            "Continue?",
            "`host reboot x-k3s-m-3` is done, but x-k3s-m-4 needs attention");
    assertThat(run.pisOf(DOWN + "|node close")).containsExactly(3);
  }

  @Test
  void aRebootThatHasNotHelpedCanBeRepeated() {
    inflict(2, LastingFault.K3S_EXITS);
    fleet.type("host reboot x-k3s-m-2 --yes").expect(ExitCode.FAILED);

    assertThat(fleet.type("host reboot x-k3s-m-2 --yes").pisOf(DOWN)).containsExactly(2);
  }

  @ParameterizedTest
  @CsvSource({"8, 0", "6, 2"})
  void aServerThatIsOffPostponesARenewalUntilTheLastWeek(int days, int restarts) {
    expireIn(days);
    fleet.pi(3).cutPower();

    ModelRun run = fleet.type("up " + fleet.pi(1).login()).expect(0);

    assertThat(run.pisOf(DOWN)).hasSize(restarts);
    if (restarts == 0) {
      run.says("warning: x-k3s-m-2: K3s' certificates expire on 2027-01-18", RESTART);
    }
  }

  @Test
  void aServerThatIsBroughtBackPostponesNoRenewal() {
    expireIn(55);
    fleet.pi(3).k3s().stop();

    assertThat(fleet.type("up").expect(0).pisOf(DOWN)).containsExactly(3, 1, 2);
  }

  @Test
  void theKubeconfigLeavesAHungServer() {
    inflict(1, LastingFault.K3S_HANGS);

    fleet.type("up").expect(ExitCode.FAILED);

    assertThat(KubeconfigFile.serverIn(fleet.seed())).contains("https://192.168.7.12:6443");
  }
}
