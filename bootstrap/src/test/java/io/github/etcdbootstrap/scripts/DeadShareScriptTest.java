package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts beside a share that is off or stale. A fake `stat -f` stands for its server. */
@Timeout(120)
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class DeadShareScriptTest {
  private static final String TROUBLE = "run/etcd-bootstrap/snapshot-trouble";
  @TempDir private Path root;
  private CronHost host;

  @BeforeEach
  void piWithAShare() throws Exception {
    host = new CronHost(root);
    host.mount("nas");
    host.put(
        "proc/mounts",
        """
        /dev/mmcblk0p2 / ext4 rw 0 0
        /dev/mmcblk0p1 /boot vfat rw 0 0
        nas:/backup %s nfs4 rw,hard 0 0
        nas:/pods /var/lib/kubelet/pods/x nfs rw,hard 0 0
        /dev/sda1 /my\\040ssd ext4 rw 0 0
        """
            .formatted(host.copyTo));
    Files.move(root.resolve("bin/stat"), root.resolve("bin/local-stat"));
    host.command(
        "stat",
        """
        case $* in -f*/nas)
          echo >>%1$s/probes
          while [ -e %1$s/off ]; do sleep 0.1; done
          [ ! -e %1$s/stale ] || { echo 'stat: x: Stale file handle' >&2; exit 1; } ;;
        esac
        exec local-stat "$@"
        """
            .formatted(root));
    host.command("sync", "printf '%%s|' \"$@\" >%s/flushed".formatted(root));
    host.command("umount", "echo \"$@\" >%1$s/unmounted; rm %1$s/stale".formatted(root));
  }

  @Test
  void snapshotsGoOnWhileTheNasIsOffAndTheCopyResumes() throws Exception {
    host.put("off", "");
    host.copyWait = 1;
    host.run();
    host.now += host.every;
    host.run();

    assertThat(host.snapshots()).hasSize(2);
    assertThat(host.text(TROUBLE)).contains(host.copyTo, "does not answer");
    assertThat(shell("machine-report", "share_problems pi"))
        .startsWith("share pi: the share at " + host.copyTo)
        .hasLineCount(1);
    assertThat(shell("disk-usage", "disk_usage -Pk / $ROOT/nas")).hasLineCount(2);
    assertThat(host.text("probes")).as("one probe for all callers").hasLineCount(1);

    Files.delete(root.resolve("off"));
    awaitCopy();
    assertThat(copies()).hasSize(1);
    assertThat(root.resolve(TROUBLE)).doesNotExist();
    assertThat(root.resolve("unmounted")).doesNotExist();
  }

  @Test
  void aSlowCopyOutlivesItsJobAndGetsNoCompany() throws Exception {
    host.put("slow", "");
    host.copyWait = 1;
    host.command(
        "mv",
        """
        [ "$1" != -T ] || { echo >>%1$s/copying; while [ -e %1$s/slow ]; do sleep 0.1; done; }
        exec %2$s/mv "$@"
        """
            .formatted(root, host.commands));
    host.run();
    host.run();
    assertThat(host.text(TROUBLE)).contains("has not finished yet");

    Files.delete(root.resolve("slow"));
    awaitCopy();
    assertThat(host.text("copying")).hasLineCount(1);
    assertThat(copies()).isEqualTo(host.snapshots());
  }

  @Test
  void aStaleShareIsUnmountedOnlyIfFstabListsIt() throws Exception {
    host.put("stale", "");
    host.run();
    assertThat(host.text(TROUBLE)).contains("is stale");
    assertThat(root.resolve("unmounted")).doesNotExist();

    host.put("etc/fstab", "nas:/backup %s/ nfs noauto 0 0\n".formatted(host.copyTo));
    host.run();
    assertThat(host.text("unmounted")).isEqualTo(host.copyTo + "\n");
    assertThat(copies()).isEqualTo(host.snapshots());
  }

  @Test
  void flushesEveryLocalDiskAndNoShare() throws Exception {
    host.run("save");

    assertThat(host.text("flushed")).isEqualTo("-f|/|/boot|/my ssd|");
  }

  @Test
  void noScriptHasAnUnboundedSync() throws IOException {
    for (String folder : List.of("src/main/sh", "../openrc", "../packaging/install.sh")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(Files.readString(file))
              .as("%s", file)
              .doesNotContainPattern("(?m)(^|[;&|({]|then|do) *sync *($|[;&|)]|2>)");
        }
      }
    }
  }

  @Test
  void findsAShareBehindALink() throws IOException {
    Files.createSymbolicLink(root.resolve("link"), Path.of("run/../nas"));

    assertThat(shell("share-of", "share_of $ROOT/link/x; share_of $ROOT/nas2"))
        .isEqualTo(host.copyTo);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Pk", "-Pi"})
  void measuresADiskAsDfDoes(String option) {
    String sizeOfRoot = " " + option + " / | awk 'END { print $2, $6 }'";

    assertThat(shell("disk-usage", "disk_usage" + sizeOfRoot))
        .isEqualTo(shell("disk-usage", "df" + sizeOfRoot));
  }

  private void awaitCopy() {
    shell("share-of", "flock $ROOT/run/etcd-bootstrap/snapshot-copy true");
  }

  private List<String> copies() throws Exception {
    return host.names("nas/" + host.names("nas").get(0)).stream()
        .filter(name -> name.endsWith(".db"))
        .toList();
  }

  private String shell(String library, String lines) {
    return new Commands(root.resolve("bin") + ":" + host.commands, Map.of("ROOT", root.toString()))
        .run(Duration.ofMinutes(1), "sh", "-c", Program.script("lib/" + library).text() + lines)
        .out();
  }
}
