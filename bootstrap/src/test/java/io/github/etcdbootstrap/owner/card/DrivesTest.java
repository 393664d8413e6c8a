package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the mounts of several systems, with scripts in place of their programs. */
class DrivesTest {
  @TempDir private Path top;

  private Drives drives() {
    return new Drives(new Commands(top.toString()), top);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /mnt/sd          | /dev/sdb1       | vfat    | lsblk | FSTYPE="vfat" LABEL="boot" | FAT   | boot    | 1
          /mnt/boot        | /dev/mmcblk0p1  | vfat    | lsblk | FSTYPE="vfat" LABEL=""     | FAT   | ''      | 2
          /media/me/boot   | /dev/loop1      | vfat    | lsblk | FSTYPE="" LABEL=""         | FAT   | boot    | 1
          /mnt/sd          | /dev/sdb1       | vfat    | blkid | SEC_TYPE="msdos" LABEL_FATBOOT="A" LABEL="B" TYPE="vfat" PARTLABEL="C" | FAT | B | 1
          /media/me/A      | /dev/sdb1       | fuseblk | lsblk | FSTYPE="exfat" LABEL="A"   | exFAT | A       | 1
          /Volumes/BOOT 1  | /dev/disk4s1    | msdos   | none  | ''                         | FAT   | BOOT    | 1
          /Volumes/NO NAME | msdos://disk5s2/NO%20NAME | lifs | none | ''                   | FAT   | NO NAME | 2
          /Volumes/A       | exfat://disk4s1/ | lifs   | none  | ''                         | exFAT | A       | 1
          /mnt/card        | D:\\            | 9p      | powershell.exe | FAT32/1/MY CARD   | FAT   | MY CARD | 1
          /mnt/d           | drvfs           | 9p      | powershell.exe | exFAT/2/          | exFAT | ''      | 2
          /mnt/d           | D:              | drvfs   | powershell.exe | FAT32//           | ''    | ''      | 1
          /mnt/d           | D:              | 9p      | none  | ''                         | ''    | ''      | 1
          """)
  void readsAMount(
      Path folder,
      String source,
      String type,
      String program,
      String answer,
      String format,
      String label,
      int partitions)
      throws IOException {
    for (String device :
        "sdb sdb1 sdc1 mmcblk0p1 mmcblk0p2 loop0 loop1 disk4s1 disk41s1 disk5s1 disk5s2"
            .split(" ")) {
      Files.createFile(top.resolve(device));
    }
    Path script =
        Files.writeString(top.resolve(program), "#!/bin/sh\nprintf '%s\\r\\n' '" + answer + "'");
    assertThat(script.toFile().setExecutable(true)).isTrue();

    assertThat(drives().of(new Drives.Mount(folder, source, type, 1, false)))
        .isEqualTo(new Drive(folder, format, label, partitions, 1, false));
  }

  @Test
  void onlyTheTopFolderOfAMountIsADrive() throws IOException {
    assertThat(drives().at(Files.createDirectory(top.resolve("folder")))).isEmpty();
    assertThat(drives().at(Path.of("/"))).isEmpty();
    assertThat(drives().at(Path.of("/dev"))).get().matches(drive -> !drive.mayBeCard());
  }
}
