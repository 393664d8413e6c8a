package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script `restore-volume` with the real restic. */
@Tag("k3s")
@Timeout(300)
@Covers("sh/volumes/restore-volume")
class RestoreVolumeJarTest {
  /** Runs restic with the repository of the host. */
  private static final String RESTIC =
      """
      #!/bin/sh
      ROOT=$K3S_VOLUMES_ROOT
      . "$ROOT/usr/local/lib/etcd-bootstrap/volume-repositories"
      prepare_restic
      cd "$ROOT$(setting storage)" && at elsewhere "$@"
      """;

  @TempDir private Path root;
  private VolumeHost host;

  @BeforeEach
  void aCopy() throws Exception {
    host = new VolumeHost(root);
    host.useDisk();
    host.useRestic("");
    host.program("repository", RESTIC);
    restic("init");
    copy("right", "2026-01-02 02:00:00");
  }

  private void restic(String... arguments) throws Exception {
    assertThat(host.runProgram("repository", arguments)).as(host.text("out")).isZero();
  }

  private void copy(String content, String time) throws Exception {
    Files.writeString(host.folder().resolve("file"), content);
    restic("backup", "--tag", "good", "--time", time, host.volume);
    Files.delete(host.folder().resolve("file"));
  }

  private void restore() throws Exception {
    assertThat(host.run("restore", host.volume)).as(host.text("out")).isZero();
    assertThat(host.folder().resolve("file")).hasContent("right");
  }

  /** A pod may have mounted the empty folder. A lock that cannot be read stops any other. */
  @Test
  void fillsAnEmptyFolderInSpiteOfALockAndADateInTheFuture() throws Exception {
    copy("wrong", "2099-01-01 02:00:00");
    try (Stream<Path> repositories = Files.list(host.file("disk"))) {
      Path locks = repositories.findFirst().orElseThrow().resolve("locks");
      Files.writeString(locks.resolve("0".repeat(64)), "half a lock".repeat(9));
    }
    Object inode = Files.getAttribute(host.folder(), "unix:ino");
    restore();
    assertThat(Files.getAttribute(host.folder(), "unix:ino")).isEqualTo(inode);
    assertThat(host.folder().toFile().list()).containsExactly("file");
  }

  @Test
  void keepsWhatWasThere() throws Exception {
    Files.writeString(host.folder().resolve("file"), "later");
    restore();
    String kept = host.text("out").replaceFirst("(?s).*is now in ", "").strip();
    assertThat(Path.of(kept, "file")).hasContent("later");
  }

  /** The pod runs until it is replaced, and must not write into the restored files meanwhile. */
  @Test
  void leavesARunningPodItsOwnFiles() throws Exception {
    Files.writeString(host.folder().resolve("file"), "later");
    String forPod = "40 20 179:2 %s /var/lib/kubelet/pods/1/data rw - ext4 /dev/mmcblk0p2 rw\n";
    host.put(
        "proc/self/mountinfo", host.text("proc/self/mountinfo") + forPod.formatted(host.folder()));
    Object inode = Files.getAttribute(host.folder(), "unix:ino");

    restore();

    assertThat(Files.getAttribute(host.folder(), "unix:ino")).isNotEqualTo(inode);
    assertThat(host.folder().toFile().list()).containsExactly("file");
  }

  @Test
  void saysThatThereIsNoCopyOnlyIfAStoreAnswers() throws Exception {
    assertThat(host.run("restore", "pvc-2_home_other")).isEqualTo(5);
    host.command("restic", "echo 'Fatal: 401 Unauthorized' >&2; exit 1");
    assertThat(host.run("restore", host.volume)).isEqualTo(4);
    assertThat(host.text("out"))
        .isEqualTo(Phrases.NO_COPIES_FROM + " elsewhere: 401 Unauthorized\n");
  }
}
