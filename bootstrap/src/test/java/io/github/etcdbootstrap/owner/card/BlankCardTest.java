package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlankCardTest {
  private static final String PLACE = "media/me/CARD";
  private static final IntConsumer QUIET = percent -> {};

  @TempDir private Path top;
  private TestDrives drives;
  private Path folder;
  private AlpineTarball alpine;

  @BeforeEach
  void mount() throws IOException {
    drives = new TestDrives(top);
    folder = Path.of(drives.blank(PLACE).place());
    alpine = AlpineTarball.read(TestTarball.in(top, "3.22.1"));
  }

  private BlankCard card() {
    return (BlankCard) drives.cards().at(folder.toString());
  }

  private void assertComplete(String version) {
    TestTarball.files(version)
        .forEach((name, text) -> assertThat(folder.resolve(name)).hasContent(text));
    assertThat(folder.resolve(TestTarball.LINK)).hasContent("an overlay");
    assertThat(drives.cards().at(folder.toString())).isInstanceOf(BootMedium.class);
  }

  @Test
  void writesAlpineAndKeepsWhatSystemsLeave() throws IOException {
    List<Path> left = new ArrayList<>();
    for (String name :
        List.of(
            ".fseventsd",
            ".Spotlight-V100",
            ".Trashes",
            "._.Trashes",
            ".DS_Store",
            ".Trash-1000",
            "System Volume Information",
            "$Recycle.Bin")) {
      left.add(Files.createFile(folder.resolve(name)));
    }
    List<Integer> shown = new ArrayList<>();
    assertThat(card().write(alpine, shown::add).release()).isEqualTo("v3.22");
    assertComplete("3.22.1");
    assertThat(left).allMatch(Files::exists);
    assertThat(shown).isSorted().startsWith(0).last().matches(percent -> percent > 90);
  }

  @ParameterizedTest
  @CsvSource({
    "exFAT, CAMERA, 1, false, '(CAMERA, 31.9 GB) has the format exFAT', choose Erase",
    "ntfs, '', 1, false, has the format ntfs, choose Erase",
    "'', '', 1, false, powershell.exe does not say, img.gz to the card",
    "FAT, bootfs, 2, false, is only one of 2 partitions, choose Erase",
    "FAT, boot, 1, false, has the label boot, rename the card",
    "FAT, BOOT, 1, false, has the label BOOT, rename the card",
    "FAT, '', 1, true, is mounted read-only, LOCK",
  })
  void refusesADrive(
      String format, String label, int partitions, boolean isLocked, String cause, String remedy)
      throws IOException {
    drives.mount(PLACE, format, label, partitions, TestDrives.CARD, isLocked);
    assertThatThrownBy(this::card)
        .isInstanceOf(BadInput.class)
        .hasMessageContainingAll(cause, remedy);
    assertThat(drives.cards().search().cards()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DCIM", ".ssh", "config.txt", ".Trashy notes"})
  void refusesACardWithFiles(String name) throws IOException {
    BlankCard seenEmpty = card();
    Files.createFile(folder.resolve(name));
    assertThatThrownBy(this::card).hasMessageContainingAll("is not empty: it has " + name, "Erase");
    assertThatThrownBy(() -> seenEmpty.write(alpine, QUIET)).hasMessageContaining("is not empty");
    assertThat(folder.toFile().list()).containsExactly(name);
  }

  @Test
  void refusesAFolderOnTheCard() throws IOException {
    Path below = Files.createDirectory(folder.resolve("pi"));
    assertThatThrownBy(() -> drives.cards().at(below.toString()))
        .hasMessageEndingWith("name the top folder of the card: --to " + folder);
  }

  @Test
  void writesNothingWithoutRoomOrCard() throws IOException {
    drives.mount(PLACE, Drive.FAT, "", 1, 100_000, false);
    BlankCard small = card();
    assertThat(small.isSmall()).isTrue();
    assertThatThrownBy(() -> small.write(alpine, QUIET)).hasMessageContaining("is too small");
    drives.unmountAll();
    assertThatThrownBy(() -> small.write(alpine, QUIET)).hasMessageContaining("no longer mounted");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void offersOnlyDrivesThatMayBeCards() throws IOException {
    drives.mount("mnt/backup", "ext4", "", 1, TestDrives.CARD, false);
    Path large = drives.mount("Volumes/Untitled", Drive.EXFAT, "", 1, TestDrives.CARD, false);
    Files.createDirectories(top.resolve("media/usb"));
    MountedCards.Found found = drives.cards().search();
    assertThat(found.cards()).extracting(MountedCard::place).containsExactly(folder.toString());
    assertThat(found.unusable()).singleElement().asString().startsWith(large + " (31.9 GB) has");
  }

  @ParameterizedTest
  @CsvSource({"FAT, false", "FAT, true", "exFAT, false"})
  void neverTakesADiskOfTheLaptop(String format, boolean hasAlpine) throws IOException {
    if (hasAlpine) {
      card().write(alpine, QUIET);
    }
    drives.mountInternal(PLACE, format);
    assertThat(drives.cards().search().cards()).isEmpty();
    assertThatThrownBy(this::card)
        .hasMessageContaining("is built into this machine")
        .hasMessageNotContaining("Erase");
  }

  @Test
  void refusesADiskWithAlpineAndAnotherPartition() throws IOException {
    card().write(alpine, QUIET);
    drives.mount(PLACE, Drive.FAT, "", 2, TestDrives.CARD, false);
    assertThat(drives.cards().search().cards()).isEmpty();
    assertThatThrownBy(this::card).hasMessageContaining("is only one of 2 partitions");
  }

  @Test
  void takesADiskWithAlpineAndOtherFilesOnlyIfItIsNamed() throws IOException {
    BootMedium medium = card().write(alpine, QUIET);
    Files.createDirectory(folder.resolve(".Trashes"));
    assertThat(drives.cards().search().cards()).containsExactly(medium);

    Files.createDirectory(folder.resolve("photos"));
    MountedCards.Found found = drives.cards().search();
    assertThat(found.cards()).isEmpty();
    assertThat(found.unusable()).singleElement().asString().contains("erase: photos", "--to ");
    assertThat(drives.cards().warnings(drives.cards().at(folder.toString())))
        .singleElement()
        .asString()
        .endsWith("would erase: photos");
  }

  private void interruptBefore(int file) {
    AtomicInteger begun = new AtomicInteger();
    IntConsumer dying =
        percent -> {
          if (begun.getAndIncrement() == file) {
            throw new IllegalStateException("killed");
          }
        };
    assertThatThrownBy(() -> card().write(alpine, dying)).hasMessage("killed");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void finishesAnInterruptedCardWithWhateverIsNewestThen(int file) throws IOException {
    interruptBefore(file);
    assertThat(drives.cards().search().cards()).singleElement().isInstanceOf(BlankCard.class);
    assertThat(card().isUnfinished()).isTrue();
    card().write(AlpineTarball.read(TestTarball.in(top, "3.22.2")), QUIET);
    assertComplete("3.22.2");
  }

  @Test
  void refusesAnInterruptedCardThatWasUsedSince() throws IOException {
    interruptBefore(4);
    Files.createFile(folder.resolve("taxes.ods"));
    assertThatThrownBy(this::card).hasMessageContaining("is not empty: it has taxes.ods\n");
  }

  /** The folder on which the card was mounted stays behind. */
  @Test
  void stopsWhenTheCardIsPulledOut() {
    IntConsumer pulling =
        percent -> {
          if (percent > 0 && folder.toFile().renameTo(top.resolve("pulled").toFile())) {
            assertThat(folder.toFile().mkdir()).isTrue();
          }
        };
    assertThatThrownBy(() -> card().write(alpine, pulling))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("was unmounted");
    assertThat(folder.toFile().list()).hasSizeLessThan(2);
  }
}
