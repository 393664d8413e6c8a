package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to the volumes of a card that died. Today is 2026-11-23. */
class LostVolumesTest {
  private static final LocalVolume PHOTOS = FakeStores.volume("1", "photos");
  private static final LocalVolume ON_SSD =
      new LocalVolume("x-k3s-m-3", "home/films", "/mnt/ssd/pvc-2_home_films", false);

  private static final LocalVolume BY_HAND =
      new LocalVolume("x-k3s-m-3", "home/wiki", "/srv/byhand", true);

  @TempDir private Path folder;
  private final FakeStores host = new FakeStores();
  private final RecordedProgress view = new RecordedProgress();
  private K3sNode node = VolumesBuilder.node("x-k3s-m-3", "server");
  private List<ReachedHost> reached = List.of();
  private UpSeed seed;

  @BeforeEach
  void aSeed() {
    seed = FakeStores.seed(folder, "x-k3s-m-3");
  }

  private void restore(LocalVolume... volumes) {
    Stream.of(volumes).forEach(volume -> host.gaps.putIfAbsent(volume.folder(), "missing card"));
    new LostVolumes(seed, ExampleCluster.spec().members(), view, new FakeClock(), reached)
        .restore(host.reached(), node, List.of(volumes));
  }

  private void refuses(String said, LocalVolume volume) {
    assertThatThrownBy(() -> restore(volume)).hasMessageContaining(Phrases.K3S_WAS_NOT_STARTED);
    assertThat(said()).contains(said);
    assertThat(host.changes()).isEmpty();
  }

  private String said() {
    return String.join("\n", view.said);
  }

  private static String restored(LocalVolume volume, int day) {
    return "restore %s from 192.168.7.11=day%d".formatted(volume.folder(), day);
  }

  @Test
  void eachVolumeGetsItsNewestGoodCopyInItsOwnFolder() {
    host.copy(PHOTOS, 22, "unfrozen");
    host.copy(PHOTOS, 21, "good");
    host.copy(PHOTOS, 21, "good", FakeStores.SECOND, "/");
    host.copy(PHOTOS, 20, "good");
    host.copy(ON_SSD, 22, "good");
    restore(ON_SSD, PHOTOS);
    assertThat(host.changes())
        .containsExactly(restored(ON_SSD, 22), restored(PHOTOS, 21) + " 192.168.7.12=day21");
    assertThat(said())
        .contains(
            "home/photos " + Phrases.IS_RESTORED_AS_ON + " 2026-11-21", " ago, from x-k3s-m-1")
        .contains("volume restore home/photos --from 2026-11-22");
  }

  @Test
  void aVolumeIsNotCalledRestoredUnlessItsFolderHasFiles() {
    host.copy(PHOTOS, 22, "good");
    host.restoresInPlace = false;
    assertThatThrownBy(() -> restore(PHOTOS)).isInstanceOf(HostFailure.class);
    assertThat(said()).contains("its files are not in").doesNotContain("is restored");
  }

  @Test
  void anUnfrozenCopyIsBetterThanNoneAndIsNamed() {
    host.copy(PHOTOS, 22, "unfrozen");
    restore(PHOTOS);
    assertThat(said()).endsWith("so check its data");
  }

  @Test
  void anIncompleteCopyNeedsConsent() {
    host.copy(PHOTOS, 22, "incomplete");
    refuses("Some of its files were lost", PHOTOS);
  }

  @Test
  void aDateInTheFutureDoesNotMakeACopyTheNewest() {
    node = FakeStores.reporting(30);
    host.copy(PHOTOS, 30, "good");
    host.copy(PHOTOS, 22, "good");
    restore(PHOTOS);
    assertThat(host.changes()).containsExactly(restored(PHOTOS, 22));
    assertThat(said()).contains("dated in the future");
  }

  @Test
  void anOlderCopyNeedsConsentIfTheNewestIsDamaged() {
    host.copy(PHOTOS, 22, "good");
    host.copy(PHOTOS, 21, "good");
    host.damaged.add("day22");
    refuses("it is damaged. There is another copy, of 2026-11-21", PHOTOS);
    assertThat(said()).contains("the copy in x-k3s-m-1 ");
    view.yes = true;
    restore(PHOTOS);
    assertThat(host.changes()).containsExactly(restored(PHOTOS, 21));
  }

  @Test
  void anOlderCopyNeedsConsentIfANewerOneWasReported() {
    node = FakeStores.reporting(22);
    refuses("its copy of 2026-11-22", PHOTOS);
    host.copy(PHOTOS, 21, "good");
    refuses("Take that copy?", PHOTOS);
  }

  @Test
  void noCopyIsNeverConcludedWhileAStoreIsOff() {
    host.switchOff(FakeStores.SECOND);
    view.yes = true;
    refuses("it may have a copy; the store x-k3s-m-2 cannot be read", PHOTOS);
    view.typed = "empty";
    restore(PHOTOS);
    assertThat(host.changes()).containsExactly("create " + PHOTOS.folder());
  }

  @Test
  void anOldCopyNeedsConsentWhileAStoreIsOff() {
    host.switchOff(FakeStores.SECOND);
    host.copy(PHOTOS, 2, "good");
    refuses("there may be a newer copy", PHOTOS);
  }

  @Test
  void aMemberWithoutAnyCopiesNeedsNoStore() {
    host.switchOff(FakeStores.SECOND);
    FakeRemote member = new FakeRemote(2);
    reached = List.of(member.reached());
    member.says.put("/var/lib/volume-store/copies/x-k3s-m-3", "a folder");
    refuses("it may have a copy", PHOTOS);
    member.says.clear();
    restore(PHOTOS);
    assertThat(host.changes()).containsExactly("create " + PHOTOS.folder());
  }

  @Test
  void theCopiesOfAClaimThatWasMadeAgainAreOnlyOffered() {
    node = FakeStores.reporting(22);
    host.copy(FakeStores.volume("0", "photos"), 22, "good");
    view.yes = true;
    restore(PHOTOS);
    assertThat(host.changes()).containsExactly("create " + PHOTOS.folder());
    assertThat(said()).contains("made again", "volume restore home/photos --from 2026-11-22");
  }

  /** Copies were never turned on, or the mirror lacked a program. */
  @Test
  void aVolumeThatWasNeverCopiedGetsAnEmptyFolder() {
    OwnersFolder.at(folder.resolve("volume-keys").toString()).remove("x-k3s-m-3");
    restore(PHOTOS);
    assertThat(host.done).containsExactly("create " + PHOTOS.folder());
  }

  @Test
  void aVolumeOfAnotherDiskWaitsForIt() {
    refuses("home/films: /mnt/ssd/pvc-2_home_films", ON_SSD);
    host.copy(PHOTOS, 22, "good", FakeStores.FIRST, "/var/lib/rancher");
    refuses("home/photos: " + PHOTOS.folder(), PHOTOS);
    view.typed = "card";
    host.gaps.put(ON_SSD.folder(), "missing disk");
    restore(PHOTOS, ON_SSD);
    assertThat(host.changes()).containsExactly(restored(PHOTOS, 22), "create " + ON_SSD.folder());
  }

  @Test
  void aVolumeWaitsForItsDiskIfTheMountPointIsOnAnotherDisk() {
    host.copy(ON_SSD, 22, "good", FakeStores.FIRST, "/mnt/ssd");
    host.gaps.put(ON_SSD.folder(), "missing disk");
    host.mountPoints.add("/mnt");
    refuses("on another disk, which is not mounted", ON_SSD);

    host.mountPoints.add("/mnt/ssd");
    restore(ON_SSD);
    assertThat(host.changes()).containsExactly(restored(ON_SSD, 22));
  }

  @Test
  void aVolumeWithoutCopiesGoesWhereItsNodeHasNotedIt() {
    node = FakeStores.withReport("{\"disks\":{\"/srv/byhand\":\"/srv\"}}");
    refuses("it was on the disk at /srv", BY_HAND);
    host.mountPoints.add("/srv");
    refuses("the link that led there is missing", BY_HAND);

    node = FakeStores.withReport("{\"disks\":{\"/srv/byhand\":\"/\"}}");
    host.copy(PHOTOS, 22, "good");
    restore(BY_HAND, PHOTOS);
    assertThat(host.changes()).containsExactly(restored(PHOTOS, 22), "create /srv/byhand");
  }

  @Test
  void aCopyFromAnotherDiskOutweighsANoteOfTheCard() {
    node = FakeStores.withReport("{\"disks\":{\"%s\":\"/\"}}".formatted(ON_SSD.folder()));
    host.copy(ON_SSD, 22, "good", FakeStores.FIRST, "/mnt/ssd");
    refuses("it was on the disk at /mnt/ssd", ON_SSD);
  }

  @Test
  void upNotesTheDisksOfANodeThatMakesNoCopies() {
    note("/srv/byhand\t/srv\tfiles");
    note("/srv/byhand\t/\tempty");
    note("");
    refuses("it was on the disk at /srv", BY_HAND);

    note("/srv/byhand\t/\tfiles");
    restore(BY_HAND);
    assertThat(host.changes()).containsExactly("create /srv/byhand");

    node = FakeStores.withReport("{\"disks\":{\"/srv/byhand\":\"/\"}}");
    note("");
    assertThat(folder.resolve("volume-disks")).doesNotExist();
  }

  private void note(String places) {
    host.places = places;
    NoteVolumeDisks.note(seed.folder(), host.reached(), node, List.of(BY_HAND));
  }

  @Test
  void anUnknownDiskIsAnsweredWithoutATerminalByCreatingTheFolder() {
    assertThatThrownBy(() -> restore(BY_HAND))
        .isInstanceOfSatisfying(
            HostFailure.class,
            failure ->
                assertThat(failure.problem().remedy()).endsWith("'mkdir -p -m 777 /srv/byhand'"));
    assertThat(said()).contains("its disk was never noted");

    host.gaps.put(BY_HAND.folder(), "empty unmounted");
    refuses("/etc/fstab or a link", BY_HAND);

    host.gaps.put(BY_HAND.folder(), "empty card");
    host.copy(PHOTOS, 22, "good", FakeStores.FIRST, "");
    restore(BY_HAND, PHOTOS);
    assertThat(host.changes()).containsExactly(restored(PHOTOS, 22));
  }

  @Test
  void aHandMadeVolumeWithoutANodeComesBackWhereItWasCopied() {
    LocalVolume here = new LocalVolume("", "home/wiki", "/srv/wiki/data", true);
    host.copy(new LocalVolume("x-k3s-m-3", here.claim(), here.folder(), false), 22, "good");
    restore(here, new LocalVolume("", "home/blog", "/srv/blog/data", true));
    assertThat(host.changes()).containsExactly(restored(here, 22));
  }

  @Test
  void aStolenPiGetsAnotherPasswordOnceItsVolumesAreRestored() {
    VolumeBackupSetup.replacePasswords(seed.folder(), Optional.of("x-k3s-m-3"));
    host.copy(PHOTOS, 22, "good");
    restore(PHOTOS);
    assertThat(folder.resolve("volume-keys/x-k3s-m-3_stolen")).hasContent("secret");
    assertThat(folder.resolve("volume-keys/x-k3s-m-3")).content().doesNotContain("secret");
  }

  @Test
  void failsOrRestoresTheSameIfAQuestionFails() {
    FailingQuestions.check(folder, place -> new LostVolumesTest().restoreOfTwoVolumes(place));
  }

  private FailingQuestions.Job restoreOfTwoVolumes(Path place) {
    folder = place;
    aSeed();
    host.copy(PHOTOS, 21, "good");
    host.copy(ON_SSD, 22, "good");
    host.copy(PHOTOS, 22, "good");
    return new FailingQuestions.Job(
        List.of(host.remote),
        () -> {
          restore(PHOTOS, ON_SSD);
          return Optional.of(host.changes());
        });
  }
}
