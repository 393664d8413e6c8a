package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new card comes back on a machine that lacks the password of its copies. */
@Tag(TestClasses.SLOW)
class MissingPasswordTest {
  private final ModelFleet fleet = ModelFleets.complete();

  @Test
  void upFailsUntilThePasswordIsBackAndDrawsNoOther() throws IOException {
    fleet.type("host replace-card x-k3s-m-3 --yes").expect(0);
    fleet.pi(3).newCard();
    Path password = fleet.home.resolve("seed/volume-keys/x-k3s-m-3");
    Path elsewhere = Files.move(password, fleet.home.resolve("elsewhere"));

    fleet
        .type("up")
        .expect(ExitCode.FAILED)
        .says("no store can be read: the password of the copies is missing");
    assertThat(password).doesNotExist();

    Files.move(elsewhere, password);
    fleet.type("up").expect(0);
    assertThat(fleet.pi(3).read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }

  /** K3s forgets the copies of a node that is locked out, and no member stores any. */
  @Test
  void copiesInTheOwnersStoreAreNotGivenUpAfterALockout() {
    ModelFleet withNas = ModelFleets.servers(false, true, true);
    String addition = "up --k3s --yes root@192.168.7.13";
    withNas.pi(3).cutPower();
    withNas.onMachine(2).type("up root@192.168.7.11");
    withNas.type("cluster lock-out --yes x-k3s-m-3").expect(0);
    withNas.pi(3).newCard();

    withNas.type(addition).expect(ExitCode.FAILED).says("the password of the copies is missing");

    withNas.fetchPasswordFromOtherMachine("x-k3s-m-3");
    withNas.type(addition).expect(0);
    assertThat(withNas.pi(3).read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }

  @Test
  void theListNamesTheMissingPasswordOfADeadPi() throws IOException {
    fleet.type("volume copy").expect(0);
    fleet.pi(3).cutPower();
    fleet.rest();
    Files.delete(fleet.home.resolve("seed/volume-keys/x-k3s-m-3"));

    fleet
        .type("volume list home/photos")
        .expect(ExitCode.FAILED)
        .says("volume-keys/x-k3s-m-3 is missing")
        .neverSays("no copy");
  }
}
