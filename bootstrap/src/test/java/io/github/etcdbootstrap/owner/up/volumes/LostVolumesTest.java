package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelVolumes;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what happens to the volumes of a card that died. Today is 2026-11-23. */
class LostVolumesTest extends VolumesFixture {
  private static final LocalVolume ON_SSD =
      new LocalVolume("x-k3s-m-3", "home/films", "/mnt/ssd/pvc-2_home_films", false);

  private static final LocalVolume BY_HAND =
      new LocalVolume("x-k3s-m-3", "home/wiki", "/srv/byhand", true);

  private final Path folder = fleet.home.resolve("seed");
  private final List<String> changes = ReachedHosts.changesIn(fleet);
  private final RecordedProgress view = new RecordedProgress();
  private K3sNode node = withReport("{}");
  private List<ReachedHost> reached = List.of();

  private static K3sNode withReport(String json) {
    return new K3sNode(
        "x-k3s-m-3",
        "",
        Optional.empty(),
        List.of(),
        K3sNode.Readiness.READY,
        VolumeReport.read(json));
  }

  private void restore(LocalVolume... volumes) {
    UpSeed seed = new UpSeed(fleet.seed(), null, "k3s", Optional.empty());
    new LostVolumes(seed, ExampleCluster.spec().members(), view, new FakeClock(), reached)
        .restore(host.reached(), node, List.of(volumes));
  }

  private void refuses(String said, LocalVolume volume) {
    String before = contentOf(volume);
    assertThatThrownBy(() -> restore(volume)).hasMessageContaining(Phrases.K3S_WAS_NOT_STARTED);
    assertThat(said()).contains(said);
    assertHas(volume, before);
  }

  private String said() {
    return String.join("\n", view.said);
  }

  private void assertHas(LocalVolume volume, String content) {
    assertThat(contentOf(volume)).isEqualTo(content);
  }

  @Test
  void eachVolumeGetsItsNewestGoodCopyInItsOwnFolder() {
    copy(PHOTOS, 22, "unfrozen");
    copy(PHOTOS, 21, "good");
    copy(PHOTOS, 21, "good", 2, "/");
    copy(PHOTOS, 20, "good");
    copy(ON_SSD, 22, "good");
    restore(ON_SSD, PHOTOS);
    assertHas(ON_SSD, "day 22");
    assertHas(PHOTOS, "day 21");
    assertThat(changes)
        .anyMatch(call -> call.endsWith("192.168.7.11=photos21 192.168.7.12=photos21"));
    assertThat(said())
        .contains(
            "home/photos " + Phrases.IS_RESTORED_AS_ON + " 2026-11-21", " ago, from x-k3s-m-1")
        .contains("volume restore home/photos --from 2026-11-22");
  }

  @Test
  void aVolumeIsNotCalledRestoredUnlessItsFolderHasFiles() {
    copy(PHOTOS, 22, "good");
    host.answer("k3s-volumes restore .*", 0, "restored from 192.168.7.11");
    assertThatThrownBy(() -> restore(PHOTOS)).isInstanceOf(HostFailure.class);
    assertThat(said()).contains("its files are not in").doesNotContain("is restored");
  }

  @Test
  void anUnfrozenCopyIsBetterThanNoneAndIsNamed() {
    copy(PHOTOS, 22, "unfrozen");
    restore(PHOTOS);
    assertThat(said()).endsWith("so check its data");
  }

  @Test
  void anIncompleteCopyNeedsConsent() {
    copy(PHOTOS, 22, "incomplete");
    refuses("Some of its files were lost", PHOTOS);
  }

  @Test
  void aDateInTheFutureDoesNotMakeACopyTheNewest() {
    node = withReport(reportOf(30));
    copy(PHOTOS, 30, "good");
    copy(PHOTOS, 22, "good");
    restore(PHOTOS);
    assertHas(PHOTOS, "day 22");
    assertThat(said()).contains("dated in the future");
  }

  @Test
  void anOlderCopyNeedsConsentIfTheNewestIsDamaged() {
    copy(PHOTOS, 22, "good");
    copy(PHOTOS, 21, "good");
    damageCopyOf(22);
    refuses("it is damaged. There is another copy, of 2026-11-21", PHOTOS);
    assertThat(said()).contains("the copy in x-k3s-m-1 ");
    view.yes = true;
    restore(PHOTOS);
    assertHas(PHOTOS, "day 21");
  }

  @Test
  void anOlderCopyNeedsConsentIfANewerOneWasReported() {
    node = withReport(reportOf(22));
    refuses("its copy of 2026-11-22", PHOTOS);
    copy(PHOTOS, 21, "good");
    refuses("Take that copy?", PHOTOS);
  }

  @Test
  void noCopyIsNeverConcludedWhileAStoreIsOff() {
    breakSecondStore();
    view.yes = true;
    refuses("it may have a copy; the store x-k3s-m-2 cannot be read", PHOTOS);
    view.typed = "empty";
    restore(PHOTOS);
    assertHas(PHOTOS, "empty");
  }

  @Test
  void anOldCopyNeedsConsentWhileAStoreIsOff() {
    breakSecondStore();
    copy(PHOTOS, 2, "good");
    refuses("there may be a newer copy", PHOTOS);
  }

  @Test
  void aMemberWithoutAnyCopiesNeedsNoStore() {
    breakSecondStore();
    ModelPi member = fleet.pi(2);
    reached = List.of(member.reached());
    member.write("/var/lib/volume-store/copies/x-k3s-m-3", "a folder");
    refuses("it may have a copy", PHOTOS);
    member.delete("/var/lib/volume-store/copies");
    restore(PHOTOS);
    assertHas(PHOTOS, "empty");
  }

  @Test
  void theCopiesOfAClaimThatWasMadeAgainAreOnlyOffered() {
    node = withReport(reportOf(22));
    copy(volume("0", "photos"), 22, "good");
    view.yes = true;
    restore(PHOTOS);
    assertHas(PHOTOS, "empty");
    assertThat(said()).contains("made again", "volume restore home/photos --from 2026-11-22");
  }

  /** Copies were never turned on, or the mirror lacked a program. */
  @Test
  void aVolumeThatWasNeverCopiedGetsAnEmptyFolder() {
    OwnersFolder.at(folder.resolve("volume-keys").toString()).remove("x-k3s-m-3");
    restore(PHOTOS);
    assertThat(changes).containsExactly("x-k3s-m-3 volume-folders create " + PHOTOS.folder());
  }

  @Test
  void copiesThatOnlyAStoreKnowsOfNeedTheirPassword() {
    copy(PHOTOS, 22, "good");
    reached = List.of(fleet.pi(1).reached());
    OwnersFolder.at(folder.resolve("volume-keys").toString()).remove("x-k3s-m-3");
    refuses("the password of the copies is missing", PHOTOS);
  }

  @Test
  void aVolumeOfAnotherDiskWaitsForIt() {
    refuses("home/films: /mnt/ssd/pvc-2_home_films", ON_SSD);
    copy(PHOTOS, 22, "good", 1, "/var/lib/rancher");
    refuses("home/photos: " + PHOTOS.folder(), PHOTOS);
    view.typed = "card";
    host.write(ModelVolumes.MOUNTS, "/mnt/ssd");
    restore(PHOTOS, ON_SSD);
    assertHas(PHOTOS, "day 22");
    assertHas(ON_SSD, "empty");
  }

  @Test
  void aVolumeWaitsForItsDiskIfTheMountPointIsOnAnotherDisk() {
    copy(ON_SSD, 22, "good", 1, "/mnt/ssd");
    host.write(ModelVolumes.MOUNTS, "/mnt");
    refuses("on another disk, which is not mounted", ON_SSD);

    host.write(ModelVolumes.MOUNTS, "/mnt/ssd");
    restore(ON_SSD);
    assertHas(ON_SSD, "day 22");
  }

  @Test
  void aVolumeWithoutCopiesGoesWhereItsNodeHasNotedIt() {
    node = withReport("{\"disks\":{\"/srv/byhand\":\"/srv\"}}");
    refuses("it was on the disk at /srv", BY_HAND);
    host.answer("volume-folders gaps .*", 0, "missing card /srv/byhand\nmounted /srv");
    refuses("the link that led there is missing", BY_HAND);
    fleet.observers.clear();

    node = withReport("{\"disks\":{\"/srv/byhand\":\"/\"}}");
    copy(PHOTOS, 22, "good");
    restore(BY_HAND, PHOTOS);
    assertHas(PHOTOS, "day 22");
    assertHas(BY_HAND, "empty");
  }

  @Test
  void aCopyFromAnotherDiskOutweighsANoteOfTheCard() {
    node = withReport("{\"disks\":{\"%s\":\"/\"}}".formatted(ON_SSD.folder()));
    copy(ON_SSD, 22, "good", 1, "/mnt/ssd");
    refuses("it was on the disk at /mnt/ssd", ON_SSD);
  }

  @Test
  void upNotesTheDisksOfANodeThatMakesNoCopies() {
    fleet.etcd().orElseThrow().put(LocalVolume.KEYS + "wiki", BY_HAND);
    host.write("/srv/byhand/data", "pages");
    note("/srv/byhand\t/srv\tfiles");
    note("/srv/byhand\t/\tempty");
    note("");
    host.delete("/srv");
    refuses("it was on the disk at /srv", BY_HAND);

    host.write("/srv/byhand/data", "pages");
    note("/srv/byhand\t/\tfiles");
    host.delete("/srv");
    restore(BY_HAND);
    assertHas(BY_HAND, "empty");

    host.write(ModelVolumes.REPORT, "{\"disks\":{\"/srv/byhand\":\"/\"}}");
    note("");
    assertThat(folder.resolve("volume-disks")).doesNotExist();
  }

  private void note(String places) {
    host.answer("volume-folders places .*", 0, places);
    fleet.type("up").expect(0);
  }

  @Test
  void anUnknownDiskIsAnsweredWithoutATerminalByCreatingTheFolder() {
    assertThatThrownBy(() -> restore(BY_HAND))
        .isInstanceOfSatisfying(
            HostFailure.class,
            failure ->
                assertThat(Spelled.text(failure.problem().remedy()))
                    .endsWith("ssh root@192.168.7.13 mkdir -p -m 777 /srv/byhand"));
    assertThat(said()).contains("its disk was never noted");

    host.connect().run(HostScript.VOLUME_FOLDERS.call("create", BY_HAND.folder()));
    host.answer("volume-folders gaps .*", 0, "empty unmounted /srv/byhand");
    refuses("/etc/fstab or a link", BY_HAND);

    fleet.observers.clear();
    copy(PHOTOS, 22, "good", 1, "");
    restore(BY_HAND, PHOTOS);
    assertHas(PHOTOS, "day 22");
  }

  @Test
  void aHandMadeVolumeWithoutANodeComesBackWhereItWasCopied() {
    LocalVolume here = new LocalVolume("", "home/wiki", "/srv/wiki/data", true);
    copy(new LocalVolume("x-k3s-m-3", here.claim(), here.folder(), false), 22, "good");
    restore(here, new LocalVolume("", "home/blog", "/srv/blog/data", true));
    assertHas(here, "day 22");
    assertThat(host.has("/srv/blog")).isFalse();
  }
}
