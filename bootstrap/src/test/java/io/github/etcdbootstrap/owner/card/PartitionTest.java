package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionTest {
  private static final String PLACE = "media/me/CARD";

  @TempDir private Path top;
  private TestDrives drives;

  @BeforeEach
  void start() {
    drives = new TestDrives(top);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0xc", "0x0b", "0xe", "0x6", "DOS_FAT_32", "Windows_FAT_32"})
  void takesTheTypesOfFat(String type) throws IOException {
    Path folder = drives.mount(PLACE, Drive.FAT, "", new Partition(1, Optional.of(type)));

    assertThat(drives.cards().warnings(drives.cards().at(folder.toString()))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "FAT,   '',   1, 0x7,                                  of the type 0x7",
    "FAT,   '',   1, 0x83,                                 of the type 0x83",
    "FAT,   '',   1, 0xef,                                 of the type 0xef",
    "FAT,   '',   1, 0x1c,                                 of the type 0x1c",
    "FAT,   '',   1, Windows_NTFS,                         of the type Windows_NTFS",
    "FAT,   '',   1, DOS_FAT_16_Hidden,                    of the type DOS_FAT_16_Hidden",
    "FAT,   '',   1, ebd0a0a2-b9e5-4433-87c0-68b6b72699c7, (GPT)",
    "FAT,   '',   2, Microsoft Basic Data,                 (GPT)",
    "FAT,   '',   2, 0xc,                                  is partition 2",
    "FAT,   boot, 1, 0xc,                                  has the label boot",
    "exFAT, '',   1, 0xc,                                  has the format exFAT",
    "ext4,  '',   1, 0x83,                                 has the format ext4"
  })
  void refusesACardWithOrWithoutAlpine(
      String format, String label, int number, String type, String cause) throws IOException {
    Path folder = drives.mount(PLACE, format, label, new Partition(number, Optional.of(type)));
    assertRefused(folder, cause);

    TestMedium.make(folder);
    assertRefused(folder, cause);
    assertThat(drives.cards().search().unusable()).singleElement().asString().contains(cause);
  }

  private void assertRefused(Path folder, String cause) {
    assertThatThrownBy(() -> drives.cards().at(folder.toString()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(cause);
    assertThat(drives.cards().search().cards()).isEmpty();
  }

  @Test
  void warnsIfTheTypeIsUnknown() throws IOException {
    Path folder = drives.mount(PLACE, Drive.FAT, "", new Partition(1, Optional.empty()));

    assertThat(drives.cards().warnings(drives.cards().at(folder.toString())))
        .singleElement()
        .asString()
        .contains("cannot be read", "Erase");
  }
}
