package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The volume password of a stolen Pi opens its old copies, and no later ones. */
@Tag(TestClasses.SLOW)
class StolenPasswordTest {
  private static final String PASSWORD = VolumeKeys.ON_HOST.value();
  private static final String PHOTO = ModelFleets.PHOTOS + "/data";

  private ModelFleet fleet = ModelFleets.complete();
  private final VolumeKeys keys = new VolumeKeys(fleet.seed());

  /** Returns the stolen password. */
  private String lockOut(ModelPi pi) {
    String stolen = pi.read(PASSWORD);
    pi.cutPower();
    fleet.type("cluster lock-out --yes " + pi).expect(0);
    return stolen;
  }

  private void addOnNewCard(ModelPi pi, String stolen) {
    String options = pi.k3s().isAgent() ? "--agent " : "--k3s --yes ";
    pi.newCard();
    Set<String> onCard = new HashSet<>();
    pi.afterCall(".*", () -> onCard.add(pi.read(PASSWORD)));
    fleet.type("up " + options + pi.login()).expect(0);
    assertThat(onCard).doesNotContain(stolen);
  }

  private void assertIsReplaced(ModelPi pi, String stolen) {
    assertThat(pi.read(PASSWORD)).hasSize(64).isNotEqualTo(stolen);
    assertThat(pi.volumes().unusableStores()).isEmpty();
    assertThat(fleet.pi(1).read("/etc/etcd-bootstrap/volume-store/logins"))
        .doesNotContain(new VolumePassword(stolen).login());
  }

  /** Leaves the stolen password on a working card, as an earlier version did. */
  private String keepStolenPasswordOn(ModelPi pi) {
    keys.replaceAll(Optional.of(pi.name()));
    return pi.read(PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void theNewCardGetsAnotherOneWithOrWithoutVolumes(int number) {
    ModelPi pi = fleet.pi(number);
    String stolen = lockOut(pi);
    fleet.type("up").expect(0);
    fleet.type("up").expect(0);
    assertThat(keys.of(pi.name())).contains(stolen);

    addOnNewCard(pi, stolen);

    assertIsReplaced(pi, stolen);
    assertThat(fleet.pi(3).read(PHOTO)).isEqualTo("tree");
    assertThat(keys.stillNeeded(pi.name())).as("its old copies stay").containsExactly(stolen);
    fleet.type("up --plan").neverSays("copies of");
  }

  @Test
  void aMachineThatMissedTheLockoutGivesItAnotherOneToo() {
    ModelPi pi = fleet.pi(3);
    fleet.copySeedToSecondMachine();
    String stolen = lockOut(pi);
    ModelHome.delete(fleet.home.resolve("second/seed-ca"));
    assertThat(
            fleet
                .home
                .resolve("seed-ca")
                .toFile()
                .renameTo(fleet.home.resolve("second/seed-ca").toFile()))
        .isTrue();
    fleet.onMachine(2);

    addOnNewCard(pi, stolen);

    assertIsReplaced(pi, stolen);
    assertThat(pi.read(PHOTO)).isEqualTo("tree");
    String next = pi.read(PASSWORD);
    fleet.onMachine(1).type("up").expect(0);
    assertThat(keys.of(pi.name())).contains(next);
  }

  @Test
  void aCardThatHasItAlreadyIsCuredByTheNextRun() {
    String stolen = keepStolenPasswordOn(fleet.pi(2));
    fleet
        .type("up --plan")
        .says("x-k3s-m-2: set up copies of K3s' volumes without the old password");

    fleet.type("up").expect(0);

    assertIsReplaced(fleet.pi(2), stolen);
  }

  @Test
  void itStaysWhileK3sIsDown() {
    String stolen = keepStolenPasswordOn(fleet.pi(2));
    fleet.pi(2).inflict(LastingFault.K3S_EXITS);

    fleet.type("up").expect(1);

    assertThat(keys.of("x-k3s-m-2")).contains(stolen);
  }

  @Test
  void itStaysWhileAVolumeAwaitsItsRestore() {
    ModelPi pi = fleet.pi(3);
    String stolen = keepStolenPasswordOn(pi);
    pi.delete(ModelFleets.PHOTOS);
    fleet.type("up").says("etcd-bootstrap volume restore home/photos");
    assertThat(keys.of(pi.name())).contains(stolen);

    fleet.type("volume restore home/photos --yes").expect(0);
    fleet.type("up").expect(0);

    assertIsReplaced(pi, stolen);
    assertThat(pi.read(PHOTO)).isEqualTo("tree");
  }

  /** The laptop is gone too, so the passwords come from a backup once the lockout is over. */
  @ParameterizedTest
  @CsvSource({"3, x-k3s-m-3, false", "3, x-k3s-m-3, true", "4, '', false"})
  void oneFromABackupIsReplacedAfterALockoutFromAFetchedSeed(
      int number, String named, boolean hasOnlyNas) {
    if (hasOnlyNas) {
      fleet = ModelFleets.servers(false, true, true);
    }
    ModelPi pi = fleet.pi(number);
    String stolen = pi.read(PASSWORD);
    String addition = number == 4 ? "up" : "up --k3s --yes " + pi.login();
    pi.cutPower();
    fleet.onMachine(2).type("up root@192.168.7.11");
    fleet.type("cluster lock-out --yes " + named).says("Locked out");
    fleet.fetchPasswordFromOtherMachine(pi.name());
    pi.newCard();

    // The first run gives the stores the login of that password.
    fleet.type(addition);
    fleet.type(addition).expect(0);

    assertThat(pi.read(PASSWORD)).hasSize(64).isNotEqualTo(stolen);
    assertThat(fleet.pi(3).read(PHOTO)).isEqualTo("tree");
  }
}
