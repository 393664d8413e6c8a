package io.github.etcdbootstrap.owner.up.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.owner.up.k3s.K3sFleets;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which later steps a failure stops, and which go on. */
@Tag(TestClasses.SLOW)
class FailuresTest {
  private static final String UPGRADE = "up --k3s --k3s-version v1.35.1+k3s1";
  private static final String DOWN = "take-down|" + K3sFleets.STARTS;

  private final ModelFleet fleet = ModelFleets.withTwoAgents();

  private void failNeeds(int pi) {
    fleet.pi(pi).delete("/etc/conf.d/k3s-needs");
    fleet.pi(pi).answer("k3s-needs meet", 1, "");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aHostThatHasFailedIsNotRestartedButOthersAreRepaired(int pi) {
    failNeeds(pi);
    fleet.pi(pi).k3s().expireAt(fleet.now().plus(Duration.ofDays(30)));
    K3sFleets.saveInSeed(fleet, Seed.REGISTRIES, Jobs.REGISTRIES);
    fleet.pi(7).newCard();

    assertThat(fleet.type("up").expect(ExitCode.FAILED).pisOf(DOWN)).contains(7).doesNotContain(pi);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void unmetNeedsStopAnUpdateButNoReboot(int pi) {
    failNeeds(pi);
    fleet.offeredKernel = "6.2-rpi";

    assertThat(fleet.type("host update --yes").expect(ExitCode.FAILED).pisOf("update run"))
        .isEmpty();
    assertThat(fleet.type("host reboot x-k3s-m-3 --yes").expect(ExitCode.FAILED).pisOf(DOWN))
        .containsExactly(3);
  }

  @ParameterizedTest
  @CsvSource({
    "'" + UPGRADE + "', k3s upgrade",
    "cluster lock-out, rotate",
    "up root@192.168.7.15 --k3s, k3s install"
  })
  void aMembersFailureStopsTheNextStep(String line, String call) {
    failNeeds(3);

    assertThat(fleet.type(line + " --yes").expect(ExitCode.FAILED).pisOf(call)).isEmpty();
  }

  @Test
  void adviceForSeveralHostsIsPrintedOnce() {
    for (int agent : new int[] {4, 7}) {
      fleet.pi(agent).newCard();
      fleet.pi(agent).answer("k3s install.*", 1, "");
    }

    assertThat(fleet.type("up").expect(ExitCode.FAILED).out())
        .containsOnlyOnce("Some agents of K3s need attention");
  }

  @Test
  void aDeclinedQuestionStopsTheRestOfTheCommand() {
    String line = UPGRADE + " --k3s-extra-args --debug --k3s-address 192.168.7.50 --reboot";

    assertThat(fleet.type(line, "no", "yes").expect(0).pisOf(DOWN)).isEmpty();
    assertThat(fleet.type(line).expect(ExitCode.REFUSED).says("add --yes").pisOf(DOWN)).isEmpty();
  }

  @Test
  void aSnapshotStopsTheRestOnlyIfNoMemberGivesIt() {
    fleet.pis.subList(0, 2).forEach(pi -> pi.answer("snapshot.*", 1, ""));
    fleet.type("host reboot x-k3s-m-4 --yes").expect(0);

    fleet.pi(3).answer("snapshot.*", 1, "");
    assertThat(
            fleet
                .type(UPGRADE + " --yes --k3s-address 192.168.7.50")
                .expect(ExitCode.FAILED)
                .pisOf(DOWN))
        .isEmpty();
  }

  @Test
  void onlyANewCardOfAnAgentNeedsRoomAndFailsAlone() {
    fleet.pi(4).report("free 300000");
    fleet.type("up").expect(0);

    Stream.of(4, 7).map(fleet::pi).forEach(ModelPi::newCard);
    ModelRun run =
        fleet.type("up").expect(ExitCode.FAILED).says("x-k3s-m-4: only 292 MiB are free");

    assertThat(run.pisOf(DOWN + "|unpack-files")).contains(7).doesNotContain(4);
  }

  @Test
  void aServerThatCannotBePreparedKeepsNoOtherDown() {
    fleet.pi(1).k3s().stop();
    fleet.pi(2).k3s().stop();
    fleet.pi(1).answer("program k3s.*", 1, "");

    assertThat(fleet.type("up").expect(ExitCode.FAILED).pisOf(DOWN)).containsExactly(2);
  }
}
