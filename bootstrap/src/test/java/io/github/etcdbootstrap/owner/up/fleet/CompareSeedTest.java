package io.github.etcdbootstrap.owner.up.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompareSeedTest {
  private static final String TYPO =
      "cluster.yml says 192.168.7.21, but x-k3s-m-2 is healthy at 192.168.7.12";

  private final ModelFleet fleet = ModelFleets.complete();

  private void edit(String from, String to) {
    String text = fleet.seed().read(ClusterSpec.FILE).orElseThrow().text();
    fleet.seed().replace(ClusterSpec.FILE, Content.of(text.replace(from, to)), Folder.Access.ALL);
  }

  private List<Map<String, Object>> pis() {
    return fleet.pis.stream().map(ModelPi::state).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up",
        "up --plan",
        "up root@192.168.7.12",
        "host update --yes",
        "host remove x-k3s-m-3 --yes"
      })
  void aMistypedAddressIsNotRolledOut(String command) {
    edit("7.12", "7.21");
    List<Map<String, Object>> before = pis();

    fleet
        .type(command)
        .expect(4)
        .says(TYPO, "x-k3s-m-2: 192.168.7.12", "is to move")
        .neverSays("card");

    assertThat(pis()).isEqualTo(before);
  }

  @Test
  void aTypoThatHitsAnotherPiIsNotRolledOutEither() {
    edit("7.12", "7.15");

    fleet.type("up").expect(4).says("cluster.yml says 192.168.7.15, but x-k3s-m-2 is healthy");
  }

  @Test
  void aPiThatHasMovedGetsItsNewAddress() {
    edit("7.12", "7.21");
    fleet.pi(2).address = "192.168.7.21";

    fleet.type("up").neverSays(TYPO);

    assertThat(fleet.pi(1).read(Layout.PRIVATE_SEED + "/cluster.yml")).contains("192.168.7.21");
  }

  @Test
  void aTypoLeavesNoPiOnAtAShutdown() {
    edit("7.12", "7.21");

    fleet.type("cluster shutdown --yes").expect(0).says(TYPO);

    fleet.rest();
    assertThat(fleet.pis.subList(0, 4)).allMatch(ModelPi::staysOff);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aTypoDoesNotHoldUpTheShutdownOfOnePi(int number) {
    edit("7.12", "7.21");
    fleet.pi(number).afterCall("take-down off", fleet.pi(number)::switchOn);

    ModelRun run = fleet.type("host shutdown x-k3s-m-%d --yes".formatted(number)).says(TYPO);

    assertThat(run.pisOf("take-down off")).as(run::toString).containsExactly(number);
    assertThat(fleet.pi(3).read(Layout.PRIVATE_SEED + "/cluster.yml"))
        .doesNotContain("192.168.7.21");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "host remove x-k3s-m-3 --yes", "cluster destroy"})
  void aSecondSeedIsNamedBeforeAnythingIsDeleted(String command) {
    Optional<Content> inventory = fleet.seed().read(ClusterSpec.FILE);
    fleet.onMachine(2).maker(fleet).make(inventory);
    List<Map<String, Object>> before = pis();

    fleet
        .type(command, "k3s")
        .expect(2)
        .says("this seed has another CA than the cluster", "up root@192.168.7.11");

    assertThat(pis()).isEqualTo(before);
  }

  @Test
  void aSecondSeedWithoutABirthDoesNotAdoptTheCluster() {
    Optional<Content> inventory = fleet.seed().read(ClusterSpec.FILE);
    fleet.onMachine(2).maker(fleet).make(inventory);
    fleet.seed().remove(Birth.FILE);

    fleet.type("up").expect(2).says("this seed has another CA than the cluster");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noMoveIsOfferedWhileAnotherMemberIsMovingOrDown(boolean hasMoved) {
    edit("7.13", "7.23");
    if (hasMoved) {
      edit("7.12", "7.22");
      fleet.pi(2).address = "192.168.7.22";
    }
    fleet.pi(2).member().stop();

    fleet.type("up").expect(4).says("put the old address back for now").neverSays("is to move");
  }
}
