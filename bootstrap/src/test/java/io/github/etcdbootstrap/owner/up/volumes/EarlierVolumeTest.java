package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelEtcd;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelObjects;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.model.ModelVolumes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how one volume goes back to an earlier day. */
@Tag(TestClasses.SLOW)
class EarlierVolumeTest extends VolumesFixture {
  private static final String RESTORE = "volume restore home/photos --yes";
  private static final String FROM = RESTORE + " --from 2026-11-";

  @BeforeEach
  void threeCopies() {
    host.volumes().create("home/photos", "today");
    host.write(ModelVolumes.REPORT, reportOf(21));
    copy(PHOTOS, 22, "unfrozen");
    copy(PHOTOS, 21, "good");
    copy(PHOTOS, 20, "good");
    fleet.pi(1).answer("kubectl users .*", 0, "pod gallery-x ReplicaSet");
  }

  @ParameterizedTest
  @CsvSource({RESTORE + ", day 21", FROM + "20, day 20", FROM + "22, day 22"})
  void restoresTheCopyOfADayAndThenReplacesThePods(String line, String taken) {
    assertThat(fleet.type(line).expect(0).calls("k3s-volumes restore|delete-pods"))
        .last()
        .asString()
        .endsWith(" gallery-x");
    assertThat(contentOf(PHOTOS)).isEqualTo(taken);
  }

  @Test
  void changesNothingAfterANo() {
    fleet
        .type("volume restore home/photos --from 2026-11-22", "no")
        .expect(0)
        .says("on 2026-11-22", "check its data", "gallery-x");
    assertThat(contentOf(PHOTOS)).isEqualTo("today");
  }

  /** Nobody would start it again. */
  @Test
  void refusesAPodWithoutAController() {
    fleet.pi(1).answer("kubectl users .*", 0, "pod by-hand");

    fleet.type(RESTORE).expect(ExitCode.REFUSED);
    assertThat(contentOf(PHOTOS)).isEqualTo("today");
  }

  @Test
  void namesTheDaysThatHaveACopy() {
    fleet
        .type(FROM + "03")
        .expect(ExitCode.WRONG_INPUT)
        .says("choose one of these days: 2026-11-22, 2026-11-21, 2026-11-20");

    copy(PHOTOS, 3, "good", 2, "/");
    breakSecondStore();
    fleet.type(FROM + "03").says("the stores that answer");
  }

  @Test
  void yesDoesNotAcceptAnOlderCopy() {
    host.write(ModelVolumes.REPORT, reportOf(22));
    fleet.type(RESTORE).expect(ExitCode.REFUSED);
    damageCopyOf(21);
    fleet.type(FROM + 21).says("another copy, of 2026-11-20");
    assertThat(contentOf(PHOTOS)).isEqualTo("today");

    fleet.type(FROM + 21, "yes").expect(0);
    assertThat(contentOf(PHOTOS)).isEqualTo("day 20");
  }

  @Test
  void offersTheEarlierVolumeOfAClaimAlsoFromAnotherNode() {
    fleet.pi(1).delete("/var/lib/volume-store/copies");
    copy(new LocalVolume("x-k3s-m-2", "home/photos", "/s/pvc-0_home_photos", false), 19, "good");

    fleet.type(RESTORE).expect(ExitCode.REFUSED).says(Phrases.BEFORE_CLAIM_WAS_DELETED);
    fleet.type(FROM + 19).expect(0);
    assertThat(contentOf(PHOTOS)).isEqualTo("day 19");
  }

  @Test
  void listsEachCopyOnceAndNamesStoresThatAreOff() {
    copy(PHOTOS, 21, "good", 2, "/");
    copy(volume("2", "notes"), 21, "good");

    assertThat(
            fleet
                .type("volume list home/photos")
                .out()
                .lines()
                .filter(line -> line.matches(".*home/.*2026-.*")))
        .hasSize(3)
        .element(1)
        .asString()
        .contains("2026-11-21", "good", "x-k3s-m-1, x-k3s-m-2");

    breakSecondStore();
    fleet
        .type("volume list")
        .says("x-k3s-m-3: the store x-k3s-m-2 cannot be read: it does not answer");
  }

  @Test
  void givesAPiAnotherPasswordOnlyForTheCopyThatItRestores() {
    copy(new LocalVolume("x-k3s-m-2", "home/photos", "/s/pvc-0_home_photos", false), 19, "good");
    PasswordWatch sent = PasswordWatch.on(fleet);

    fleet.type(FROM + "03").expect(ExitCode.WRONG_INPUT);
    fleet.type("volume restore home/photos --from 2026-11-19", "no").says("2026-11-19");
    assertThat(sent.ofOthers()).isEmpty();

    fleet.type(FROM + 19).expect(0);
    assertThat(sent.ofOthers()).containsExactly("x-k3s-m-3 restore x-k3s-m-2");
  }

  @Test
  void anAgentListsOnlyItsOwnCopies() {
    ModelFleet withAgent = ModelFleets.complete();
    PasswordWatch sent = PasswordWatch.on(withAgent);
    for (int server = 1; server <= 3; server++) {
      withAgent.pi(server).delete("/etc/periodic/hourly/k3s-volumes");
    }

    withAgent
        .type("volume list")
        .expect(ExitCode.FAILED)
        .says("the copies of x-k3s-m-1 cannot be listed");
    assertThat(sent.ofOthers()).isEmpty();
  }

  @Test
  void eachCommandLeadsToTheVolumeOfARemovedPi() {
    host.answer("remove volumes", 0, "volume 5 pvc-1_home_photos");
    fleet
        .type("host remove x-k3s-m-3 --yes")
        .expect(0)
        .says("Their copies remain", "etcd stops if either of them fails");
    String[] advice = {
      "which was removed", "kubectl -n home delete pvc photos", "volume restore home/photos"
    };

    fleet.type("volume copy").expect(ExitCode.FAILED).says(advice);
    fleet.type(RESTORE).expect(ExitCode.FAILED).says(advice).neverSays("switch it on");

    fleet.etcd().orElseThrow().delete(LocalVolume.KEYS + PHOTOS.name());
    LocalVolume again = fleet.pi(2).volumes().create("home/photos", "new");
    fleet.type("volume restore home/photos", "yes").expect(0);
    assertThat(fleet.pi(2).read(again.folder() + "/data")).isEqualTo("day 21");
  }

  /** Takes the steps of volume-restores.md up to the restore, and returns the new volume. */
  private LocalVolume replaceVolumeOfDeadPi() {
    host.cutPower();
    fleet.rest();
    ModelEtcd cluster = fleet.etcd().orElseThrow();
    cluster.delete(LocalVolume.KEYS + PHOTOS.name());
    cluster.put(LocalVolume.KEYS + "kept", new ModelObjects.Released(PHOTOS));
    return fleet.pi(2).volumes().create("home/photos", "new");
  }

  @Test
  void restoresTheVolumeOfADeadPiOnAnotherOneAndLeavesItsFolderAlone() {
    String newer = contentOf(PHOTOS);
    LocalVolume again = replaceVolumeOfDeadPi();

    fleet.type(FROM + 21).says("home/photos " + Phrases.IS_RESTORED_AS_ON + " 2026-11-21");
    assertThat(fleet.pi(2).read(again.folder() + "/data")).isEqualTo("day 21");

    host.switchOn();
    fleet.type("up").expect(0);
    assertThat(fleet.type("volume copy").expect(0).pisOf("k3s-volumes copy-now"))
        .containsExactly(2);
    assertThat(contentOf(PHOTOS)).isEqualTo(newer);
  }

  @Test
  void offersTheDeadPisCopyAlsoIfTheNewVolumeWasCopiedThatDay() {
    replaceVolumeOfDeadPi();
    copy(new LocalVolume("x-k3s-m-2", "home/photos", "/s/pvc-2_home_photos", false), 21, "good");

    ModelRun declined = fleet.type("volume restore home/photos --from 2026-11-21", "no", "no");

    assertThat(declined.out()).containsSubsequence("Restore it?", "Restore it?");
  }

  @Test
  void asksBeforeTheCardWithAReplacedVolumeIsTakenOut() {
    replaceVolumeOfDeadPi();
    host.switchOn();
    fleet.rest();

    fleet
        .type("host replace-card x-k3s-m-3 --yes")
        .expect(ExitCode.FAILED)
        .says(PHOTOS.folder(), "no claim uses it");
  }

  @Test
  void namesAMissingNamespace() {
    fleet
        .type("volume copy photos")
        .expect(ExitCode.WRONG_INPUT)
        .says("NAMESPACE/CLAIM", "home/photos");
  }
}
