package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the scripts that pack the owner's part of a Pi, and unpack it on a new card. */
class SettingsScriptsTest {
  private static final String NEVER = "^/etc/(shadow|ssh)(/|$)";
  private static final String STAGED = "run/etcd-bootstrap/settings/";

  @TempDir private Path folder;
  private ScriptHost host;

  @BeforeEach
  void aHost() throws Exception {
    host = new ScriptHost(folder);
    host.put("proc/uptime", "1000.5 1.0\n");
    host.put(
        "proc/mounts",
        "/dev/sda2 / ext4 rw 0 0\n/dev/sda3 /data ext4 rw 0 0\n/dev/sdb1 /mnt/ssd ext4 rw 0 0\n");
    host.put("proc/sys/kernel/random/boot_id", "1\n");
    host.put("etc/fstab", "UUID=1 / ext4 rw 0 1\n");
    host.put("etc/apk/world", "alpine-base\n");
    host.put("etc/apk/repositories", "");
    host.command("apk", "case $* in *gone*) echo 'ERROR: no such package'; exit 1 ;; esac");
    host.command("mount", "echo 'No route to host'; exit 1");
    for (String list :
        List.of("early", "late", "packages", "repositories", "services", "fstab", "cmdline")) {
      host.put(STAGED + list, "");
    }
  }

  @Test
  void packsFilesWithinTheLimitAndNothingForbidden() throws IOException {
    host.put("etc/own/a $(b)", "text");
    host.put("etc/own/large", "x".repeat((1 << 20) + 1));
    host.put("etc/ssh/key", "secret");
    Files.createSymbolicLink(host.root.resolve("etc/own/link"), host.put("etc/shadow", "secret"));

    assertThat(host.run(HostScript.PACK_SETTINGS, NEVER, "/etc", "/etc/own", "/missing"))
        .containsOnlyOnce("/etc/own/a $(b)\ndata dGV4dA==")
        .containsPattern("large \\d+ \\S+ /etc/own/large")
        .doesNotContain("c2VjcmV0");
  }

  @Test
  void readsCmdlineAsTheFirmwareDoes() throws IOException {
    host.put(
        "boot/cmdline.txt",
        "\uFEFFquirks=1:u root=UUID=1 modules=a quiet own=\"a b\" new=1\r\nsecond=line\r\n");
    host.put("proc/cmdline", "8250.nr_uarts=0 quirks=1:u root=UUID=1 own=\"a b\"\n");

    assertThat(
            host.run(HostScript.PACK_SETTINGS, NEVER)
                .lines()
                .filter(line -> line.contains("word ")))
        .containsExactly("word quirks=1:u", "word own=\"a b\"", "new-word new=1");
  }

  @Test
  void tellsPartitionsOfTheCardFromOtherDisks() throws IOException {
    host.put(
        "etc/fstab",
        "UUID=1 / ext4 rw 0 1\nLABEL=a /data ext4 rw 0 0\nLABEL=b /mnt/ssd ext4 rw 0 0\n//nas/x /mnt/nas cifs credentials=/root/.smb,rw 0 0\n");
    host.put("root/.smb", "password=x");

    assertThat(host.run(HostScript.PACK_SETTINGS, NEVER))
        .contains("partition LABEL=a", "mount LABEL=b", "mount //nas/x", " /root/.smb\ndata ");
  }

  /** The Pi has been up for 1000 s. Its clock was a day behind at the boot, and is right now. */
  @ParameterizedTest
  @CsvSource({"90000, true", "86000, false", "40000, true", "500, false"})
  void knowsWhetherThePiHasBootedWithItsUsercfg(int secondsAgo, boolean hasBooted)
      throws IOException {
    Instant now = Instant.now();
    Files.setLastModifiedTime(
        host.put("run/openrc/started/localmount", ""), FileTime.from(now.minusSeconds(86_400)));
    Files.setLastModifiedTime(
        host.put("boot/usercfg.txt", "fan=1\n"), FileTime.from(now.minusSeconds(secondsAgo)));

    assertThat(host.run(HostScript.PACK_SETTINGS, NEVER).contains("booted yes"))
        .isEqualTo(hasBooted);
  }

  @Test
  void whatTheOwnerWroteOnTheNewCardWins() throws IOException {
    host.put(STAGED + "0", "old");
    host.put(STAGED + "early", "0 600 root:root /etc/mine\n0 600 root:root /etc/new/file\n");
    host.put(STAGED + "usercfg.txt", "fan=old\n");
    host.put(STAGED + "cmdline", "quirks=old\nother=old\n");
    host.put(STAGED + "fstab", "nas:/old /mnt/nas nfs nofail 0 0\n");
    List<Path> own =
        List.of(
            host.put("etc/mine", "new"),
            host.put("boot/usercfg.txt", "fan=new"),
            host.put("etc/fstab", "nas:/new /mnt/nas nfs rw 0 0"));
    Path cmdline = host.put("boot/cmdline.txt", "root=x quirks=new\r\nnote\n");

    assertThat(host.run(HostScript.UNPACK_SETTINGS, NEVER))
        .contains(
            "kept /etc/mine",
            "done /etc/new/file",
            "kept /boot/usercfg.txt",
            "kept quirks",
            "kept /mnt/nas",
            "restart yes");

    own.forEach(file -> assertThat(file).content().contains("new").doesNotContain("old"));
    assertThat(cmdline).hasContent("root=x quirks=new other=old\nnote");
  }

  @ParameterizedTest
  @CsvSource({"'', done", "allow 10.0.0.0/8, kept"})
  void theOwnersChronyConfReplacesOnlyThatOfANewCard(String edit, String result)
      throws IOException {
    String ofNewCard = ChronySettings.OF_NEW_CARD.content().text();
    host.put(STAGED + "chrony.conf", ofNewCard);
    host.put(STAGED + "0", "server router iburst\n");
    host.put(STAGED + "early", "0 644 root:root /etc/chrony/chrony.conf\n");
    host.put("etc/chrony/chrony.conf", ofNewCard + edit);

    assertThat(host.run(HostScript.UNPACK_SETTINGS, NEVER))
        .contains(result + " /etc/chrony/chrony.conf");
  }

  @Test
  void whatIsMissingIsNamedAndStopsNothing() throws IOException {
    host.put(STAGED + "0", "text");
    host.put(STAGED + "packages", "gone\ntool\n");
    host.put(STAGED + "services", "default/goned\n");
    host.put(STAGED + "fstab", "nas:/pis /mnt/nas nfs nofail 0 0\n");
    host.put(
        STAGED + "late",
        "0 600 root:root /mnt/nas/file\n0 600 root:root /opt/link/key\n0 600 root:root /opt/file\n");
    Files.createDirectories(host.root.resolve("opt"));
    Files.createSymbolicLink(
        host.root.resolve("opt/link"), host.put("etc/ssh/other", "").getParent());

    assertThat(host.run(HostScript.UNPACK_SETTINGS, NEVER))
        .contains(
            "failed the package gone: ERROR: no such package",
            "done the package tool",
            "failed the service goned",
            "failed /mnt/nas is not mounted: No route to host",
            "failed /mnt/nas/file: its disk",
            "failed /opt/link/key: a link",
            "done /opt/file")
        .doesNotContain("restart")
        .endsWith("end .");

    assertThat(host.root.resolve("mnt/nas")).isEmptyDirectory();
    assertThat(host.root.resolve("etc/ssh/key")).doesNotExist();
  }
}
