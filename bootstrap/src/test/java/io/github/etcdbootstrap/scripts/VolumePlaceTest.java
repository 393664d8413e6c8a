package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no spelling puts the owner's place on the Pi's own card. */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class VolumePlaceTest {
  private static final String REMOTES =
      """
      [disk]\r
      type = local\r
      [secret]
      type=crypt
      remote = alias:
      [alias]
      type = alias
      remote = disk:%s
      [here]
      type = sftp
      host = 192.0.2.13
      [nas]
      type = webdav
      url = https://192.0.2.1/dav
      [loop]
      type = alias
      remote = loop:
      """;

  @TempDir private Path root;

  @Test
  void refusesARepositoryWithALinkInIt() throws Exception {
    VolumeHost host = new VolumeHost(root);
    host.useDisk();
    Path data = Files.createDirectories(host.file("disk/pi-01/data"));
    assertThat(host.runProgram("volume-place", "check", "" + data.getParent())).isZero();
    Files.createSymbolicLink(data.resolve("3f"), root);
    assertThat(host.runProgram("volume-place", "check", "" + data.getParent())).isOne();
    assertThat(host.text("out")).startsWith(data + "/3f is a link");
  }

  /** Something of the given device and type is mounted at ROOT/my disk. */
  @ParameterizedTest
  @CsvSource({
    "ROOT/my disk/pis, 8:1 ext4, true",
    "local:ROOT/to-disk/pis, 0:40 nfs4, true",
    "ROOT/my disk2/pis, 8:1 ext4, false",
    "local:ROOT/pis, 8:1 ext4, false",
    "rclone::local:ROOT/pis, 8:1 ext4, false",
    "rclone:disk:ROOT/pis, 8:1 ext4, false",
    "rclone:disk:ROOT/my disk/pis, 8:1 ext4, true",
    "rclone:secret:pis, 8:1 ext4, false",
    "rclone:secret:my disk, 8:1 ext4, true",
    "rclone:here:pis, 179:1 vfat, false",
    "'rclone:here,host=192.0.2.1:pis', 179:1 vfat, true",
    "'rclone::sftp,host=localhost:pis', 179:1 vfat, false",
    "rclone:nas:pis, 179:1 vfat, true",
    "rclone:loop:pis, 179:1 vfat, true",
    "ROOT/my disk/to-card/pis, 8:1 ext4, false",
    "ROOT/my disk/new/../../pis, 8:1 ext4, false",
    "pis, 8:1 ext4, false",
    "\\\\nas\\backup, 8:1 ext4, false",
    "ROOT/my disk/pis, 179:2 ext4, false",
    "ROOT/my disk/pis, 179:1 vfat, false",
    "ROOT/my disk/pis, 7:0 ext4, false",
    "ROOT/my disk/pis, 0:30 tmpfs, false",
    "sftp:pi@192.0.2.13:/pis, 179:1 vfat, false",
    "rest:https://me:secret@localhost:8000, 179:1 vfat, false",
    "s3:http://[::1]:9000/pis, 179:1 vfat, false",
    "sftp:pi@192.0.2.13:/pis, 8:1 ext4, true",
    "sftp:pi@192.0.2.1:/pis, 179:1 vfat, true",
  })
  void acceptsOnlyOtherDisksAndMachines(String place, String mounted, boolean isAccepted)
      throws Exception {
    VolumeHost host = new VolumeHost(root);
    Path disk = Files.createDirectory(host.file("my disk"));
    Files.createSymbolicLink(host.file("to-disk"), disk);
    Files.createSymbolicLink(disk.resolve("to-card"), root);
    host.put("sys/card/dev", "179:0\n");
    host.put("sys/dev/block/7:0/loop/backing_file", host.file("sys/card/dev") + "\n");
    for (int partition = 1; partition <= 2; partition++) {
      host.put("sys/card/p%d/partition".formatted(partition), "");
      Files.createSymbolicLink(
          host.file("sys/dev/block/179:" + partition), host.file("sys/card/p" + partition));
    }
    String[] words = mounted.split(" ");
    host.put(
        "proc/self/mountinfo",
        VolumeHost.CARD
            + "30 20 %s / %s/my\\040disk rw shared:1 - %s x rw\n"
                .formatted(words[0], root, words[1]));
    host.put("root/.config/rclone/rclone.conf", REMOTES.formatted(root));
    host.command("mount", "false");
    host.command("getent", "false");
    host.command("ip", "echo '2: eth0 inet 192.0.2.13/24 scope global eth0'");

    int exit =
        host.runProgram("volume-place", "check", place.replace("ROOT", "" + root) + "/pi-01");

    assertThat(exit == 0).as(host.text("out")).isEqualTo(isAccepted);
    assertThat(host.text("out")).matches(isAccepted ? "" : ".* own card.*\n");
  }
}
