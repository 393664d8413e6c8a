package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.ReplacedFiles;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which password counts if a card, this machine and the stores disagree. */
@Tag(TestClasses.SLOW)
class NodePasswordsTest {
  private static final String PASSWORD = "/etc/etcd-bootstrap/volumes/password";
  private static final String LOGINS = "/etc/etcd-bootstrap/volume-store/logins";
  private static final String THIRD = "x-k3s-m-3";
  private static final String OTHER = "0".repeat(64);
  private static final String DOUBT = "it is unknown which password its copies of volumes have";

  private final ModelFleet fleet = ModelFleets.complete();
  private final List<ModelPi> stores = fleet.pis.subList(0, 3);
  private final ModelPi third = fleet.pi(3);
  private final String first = third.read(PASSWORD);

  private ModelRun up() {
    return fleet.type("up").expect(0);
  }

  private VolumeKeys keys() {
    return new VolumeKeys(fleet.seed());
  }

  private List<String> others() {
    return keys().others(THIRD).stream().map(VolumePassword::text).toList();
  }

  private void lockOutOnFirstMachine() {
    fleet.copySeedToSecondMachine();
    fleet.type("cluster lock-out --yes").expect(0);
    fleet.onMachine(2);
  }

  @Test
  void aDamagedOneIsKeptAndTheCardRepaired() {
    third.write(PASSWORD, OTHER);

    up().says("warning: x-k3s-m-3: its password for the copies of volumes is wrong");

    assertThat(third.read(PASSWORD)).isEqualTo(first);
    assertThat(others()).containsExactly(OTHER);
  }

  @Test
  void aMachineThatMissedALockoutTakesTheNewOnes() {
    lockOutOnFirstMachine();
    String next = third.read(PASSWORD);

    up().says("seed: changed volume-keys/x-k3s-m-3");

    assertThat(keys().of(THIRD)).contains(next);
    assertThat(third.read(PASSWORD)).isEqualTo(next).isNotEqualTo(first);
    assertThat(others()).containsExactly(first);
  }

  @Test
  void suchAMachineKeepsTheLoginOfAPiThatIsOff() {
    lockOutOnFirstMachine();
    fleet.pi(4).cutPower();
    String logins = third.read(LOGINS);

    fleet.type("up").expect(1);

    assertThat(stores).allMatch(store -> store.read(LOGINS).equals(logins));
  }

  @Test
  void suchAMachineGivesANewCardNoOldPassword() {
    String old = fleet.pi(4).read(PASSWORD);
    lockOutOnFirstMachine();
    fleet.pi(4).newCard();

    up();

    assertThat(fleet.pi(4).read(PASSWORD)).hasSize(64).isNotEqualTo(old);
    assertThat(fleet.pi(4).volumes().unusableStores()).isEmpty();
  }

  /** The stores still accept it if the lockout was interrupted. */
  @Test
  void aStolenOneIsNeverTaken() {
    keys().replaceAll(Optional.empty());

    up();

    assertThat(third.read(PASSWORD)).isNotEqualTo(first);
    assertThat(others()).isEmpty();
    assertThat(third.volumes().unusableStores()).isEmpty();
  }

  @Test
  void aLockoutFromANewLaptopReplacesThoseOnTheCards() {
    String ofAgent = fleet.pi(4).read(PASSWORD);
    fleet.pi(4).cutPower();

    fleet.onMachine(2).type("up root@192.168.7.11 --stolen --yes").says("Locked out");
    fleet.pi(4).switchOn();
    up();

    assertThat(keys().stillNeeded(THIRD)).containsExactly(first);
    assertThat(third.read(PASSWORD)).isNotEqualTo(first);
    assertThat(fleet.pi(4).read(PASSWORD)).isNotEqualTo(ofAgent);
    assertThat(fleet.pi(4).volumes().unusableStores()).isEmpty();
  }

  @Test
  void aLockoutMarksTheKeptOnesAsStolen() {
    third.write(PASSWORD, OTHER);
    up();

    fleet.type("cluster lock-out --yes").expect(0);

    assertThat(keys().stillNeeded(THIRD)).containsExactlyInAnyOrder(first, OTHER);
    assertThat(others()).isEmpty();
  }

  @Test
  void withoutALoginBothStayUntilTheOwnerDecides() {
    stores.forEach(store -> store.delete(LOGINS));
    third.write(PASSWORD, OTHER);

    up().says(DOUBT, "ssh root@192.168.7.13 rm " + PASSWORD);
    up().says(DOUBT);

    assertThat(third.read(PASSWORD)).isEqualTo(OTHER);
    assertThat(keys().of(THIRD)).contains(first);
    assertThat(others()).containsExactly(OTHER);

    third.delete(PASSWORD);
    up().neverSays(DOUBT);

    assertThat(third.read(PASSWORD)).isEqualTo(first);
    assertThat(third.volumes().unusableStores()).isEmpty();
  }

  @Test
  void oneThatIsCutShortNeedsNoLogin() {
    stores.forEach(store -> store.delete(LOGINS));
    third.write(PASSWORD, first.substring(0, 20));

    up();

    assertThat(third.read(PASSWORD)).isEqualTo(first);
  }

  private void saveInSeed(String text) {
    fleet
        .seed()
        .replace(ReplacedFiles.passwordOf(THIRD), Content.of(text), Folder.Access.OWNER_ALONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void oneThatIsCutShortHereComesBackFromTheCardWithoutALogin(int length) {
    stores.forEach(store -> store.delete(LOGINS));
    saveInSeed(first.substring(0, length));

    up().says("volume-keys/x-k3s-m-3 was damaged").neverSays(DOUBT);

    assertThat(third.read(PASSWORD)).isEqualTo(first);
    assertThat(keys().of(THIRD)).contains(first);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void aCardNeverGetsOneThatIsCutShort(int length) {
    stores.forEach(store -> store.delete(LOGINS));
    saveInSeed(first.substring(0, length));
    third.write(PASSWORD, "");

    up().says("volume-keys/x-k3s-m-3 was damaged");

    assertThat(third.read(PASSWORD)).hasSize(64);
  }

  @Test
  void aNewCardWaitsWhileTheFileIsEmptyAndTakesItAsAnEditorSavesIt() {
    saveInSeed("");
    third.newCard();
    fleet.type("up").expect(1).says("the password of the copies is missing");

    saveInSeed("\ufeff" + first + "\r\n");
    up();

    assertThat(third.read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }

  @Test
  void aRestoreTriesTheKeptOnes() {
    lockOutOnFirstMachine();
    up();
    third.write(ModelFleets.PHOTOS + "/data", "spoilt");

    fleet.type("volume restore home/photos --yes").expect(0);

    assertThat(third.read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }
}
