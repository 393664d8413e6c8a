package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the mounts of several systems, with scripts in place of their programs. */
@Needs(Needs.LINUX)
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
    install(program, "printf '%s\\r\\n' '" + answer + "'");

    assertThat(drives().of(new Drives.Mount(folder, source, type, 1, false)))
        .extracting(Drive::folder, Drive::format, Drive::label, Drive::partitions)
        .containsExactly(folder, format, label, partitions);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/sdb1          | vfat  | lsblk    | PARTTYPE="0x7"                                | 1 | 0x7
          /dev/mmcblk0p2     | vfat  | blkid    | TYPE="vfat" PART_ENTRY_TYPE="0xc" A="B"       | 2 | 0xc
          /dev/sdb1          | vfat  | lsblk    | PARTTYPE=""                                   | 1 |
          /dev/disk4s1       | msdos | diskutil | '   Partition Type:        Windows_NTFS'      | 1 | Windows_NTFS
          msdos://disk5s2/A  | lifs  | diskutil | '   Partition Type:    Microsoft Basic Data'  | 2 | Microsoft Basic Data
          D:                 | drvfs | powershell.exe | 1/0xc/                                  | 1 | 0xc
          D:                 | drvfs | powershell.exe | 2/0x/{ebd0a0a2-b9e5}                    | 2 | ebd0a0a2-b9e5
          D:                 | drvfs | powershell.exe | /0x/                                    | 1 |
          """)
  void readsThePartition(
      String source, String mountType, String program, String answer, int number, String type)
      throws IOException {
    install(
        program,
        "case $* in *DriveInfo*) echo FAT32/1/ ;; *) printf '%s\\r\\n' '" + answer + "' ;; esac");

    assertThat(drives().of(new Drives.Mount(top, source, mountType, 1, false)).partition())
        .contains(new Partition(number, Optional.ofNullable(type)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/nvme1n1p1 | vfat  | lsblk    | TRAN="" HOTPLUG="0"\\nTRAN="nvme" HOTPLUG="0"    | true
          /dev/sda1      | vfat  | lsblk    | TRAN="" HOTPLUG="0"\\nTRAN="sata" HOTPLUG="0"    | true
          /dev/sda1      | vfat  | lsblk    | TRAN="" HOTPLUG="0"\\nTRAN="usb" HOTPLUG="0"     | false
          /dev/nvme1n1p1 | vfat  | lsblk    | TRAN="" HOTPLUG="1"\\nTRAN="nvme" HOTPLUG="1"    | false
          /dev/mmcblk0p1 | vfat  | lsblk    | TRAN="mmc" HOTPLUG="0"                          | false
          /dev/mmcblk1p1 | vfat  | lsblk    | TRAN="mmc" HOTPLUG="0"                          | true
          /dev/disk0s4   | msdos | diskutil | Device Location: Internal\\nRemovable Media: Fixed     | true
          /dev/disk4s1   | msdos | diskutil | Device Location: Internal\\nRemovable Media: Removable | false
          /dev/disk4s1   | msdos | diskutil | Device Location: External\\nRemovable Media: Fixed     | false
          D:             | drvfs | powershell.exe | NVMe                                      | true
          D:             | drvfs | powershell.exe | USB                                       | false
          """)
  void tellsTheDisksOfThisMachine(
      String source, String mountType, String program, String answer, boolean isInternal)
      throws IOException {
    Files.createFile(top.resolve("mmcblk1boot0"));
    install(program, "case $* in *DriveInfo*) echo FAT32/1/ ;; *) printf '" + answer + "' ;; esac");

    assertThat(drives().of(new Drives.Mount(top, source, mountType, 1, false)).isInternal())
        .isEqualTo(isInternal);
  }

  @Test
  void aWholeDiskIsNoPartition() throws IOException {
    assertThat(drives().of(new Drives.Mount(top, "/dev/mmcblk0", "vfat", 1, false)).partition())
        .isEmpty();
  }

  private void install(String program, String line) throws IOException {
    Path script = Files.writeString(top.resolve(program), "#!/bin/sh\n" + line);
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void onlyTheTopFolderOfAMountIsADrive() throws IOException {
    assertThat(drives().at(Files.createDirectory(top.resolve("folder")))).isEmpty();
    assertThat(drives().at(Path.of("/"))).isEmpty();
    assertThat(drives().at(Path.of("/dev"))).get().matches(drive -> !drive.mayBeCard());
  }
}
