package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.EtcdRunHost.ID;
import static io.github.etcdbootstrap.scripts.EtcdRunHost.INSTALL_ID;
import static io.github.etcdbootstrap.scripts.EtcdRunHost.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what each start stores and checks: the disk of the data, the marks, the version and the
 * settings.
 */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class StartChecksTest extends EtcdRunFixture {
  /** The data was moved from the card to another disk, and the old data is still on the card. */
  @ParameterizedTest
  @ValueSource(strings = {"/dev/sda1 %s ext4 rw 0 2\n", "\t/dev/sda1\t%s//\text4"})
  void refusesDataBelowAMountPoint(String line) throws Exception {
    host.addLog();
    host.fstab("/dev/x / ext4\n" + line.formatted(host.data));

    assertRefused(host.data.toString(), "not mounted");

    host.setMounts("/", host.data);
    assertStarts("unknown");
  }

  @Test
  void refusesAPermitBelowAMountPoint() throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);
    host.fstab("/dev/sda1 " + host.root + " ext4 rw 0 2\n");

    assertRefused("disk of " + host.root + ",", "not mounted");
    assertThat(host.run.resolve("first.yml")).exists();
  }

  /** The deeper mount point contains the data, unless the other one was mounted over it later. */
  @Test
  void checksTheDeepestMountPoint() throws Exception {
    host.addLog();
    host.fstab("/dev/sda1 %s ext4\n/dev/sda2 %s ext4\n".formatted(host.data, host.root));

    host.setMounts("/", host.root);
    assertRefused("disk of " + host.data + ",");

    host.setMounts("/", host.data, host.root);
    assertRefused("disk of " + host.data + ",");

    host.setMounts("/", host.data);
    assertStarts("unknown");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# /dev/sda1 %s ext4 rw 0 2",
        "#/dev/sda1 %s ext4 rw 0 2",
        "/dev/sda1 / ext4 rw 0 1",
        "/dev/sda1 %s2 ext4 rw 0 2",
        "/dev/sda1 %s/member ext4 rw 0 2",
        "/dev/sda1 %s",
        "/dev/sda1 none swap sw 0 0",
        "\n"
      })
  void ignoresOtherLinesOfFstab(String line) throws Exception {
    host.addLog();
    host.fstab(line.formatted(host.data) + "\n");

    assertStarts("unknown");
  }

  /** All other starts use the owner's setting. */
  @Test
  void defragmentsTheDatabaseOnceOnRequest() throws Exception {
    host.addLog();
    String key = "experimental-bootstrap-defrag-threshold-megabytes: ";
    Files.writeString(host.conf, "name: m\n" + key + "900\n");
    Files.writeString(host.run.resolve("defrag"), "");

    assertThat(host.runToEnd().status()).isZero();
    assertThat(host.runToEnd().status()).isZero();

    Path used = host.run.resolve("used.yml");
    assertThat(host.starts())
        .containsExactly("--config-file=" + used, "--config-file=" + host.conf);
    assertThat(used).hasContent("name: m\n" + key + "1\n");
    assertThat(host.run.resolve("running.yml")).content().contains(key + "900");
  }

  @ParameterizedTest
  @CsvSource({
    "v3.5.36, experimental-bootstrap-defrag-threshold-megabytes",
    "v3.6.17, bootstrap-defrag-threshold-megabytes",
    "v3.7.4, bootstrap-defrag-threshold-megabytes"
  })
  void usesTheSettingOfEachMinorVersion(String program, String key) throws Exception {
    host.addLog();
    host.program(program);
    Files.writeString(host.run.resolve("defrag"), "");

    assertThat(host.runToEnd().status()).isZero();

    assertThat(host.run.resolve("used.yml")).content().endsWith("\n" + key + ": 1\n");
  }

  @Test
  void refusesDataFromAnotherDisk() throws Exception {
    host.addLog();
    Files.writeString(host.disk().resolve("device/cid"), "CARD-2\n");
    Files.writeString(host.marks.resolve("data-disk"), "CARD-1\n/sys/x\n");

    assertRefused("CARD-1", "CARD-2", host.data.toString());
  }

  @Test
  void refusesDataWithAnUnreadableNoteOfItsDisk() throws Exception {
    host.addLog();
    Files.writeString(host.disk().resolve("device/cid"), "CARD-2\n");
    Files.writeString(host.marks.resolve("data-disk"), "");

    assertRefused(host.data.toString());
  }

  @ParameterizedTest
  @CsvSource({"CARD-1, CARD-1", "unknown, CARD-1", "CARD-1,"})
  void acceptsTheSameOrAnUnknownDisk(String remembered, String found) throws Exception {
    host.addLog();
    Files.writeString(host.marks.resolve("data-disk"), remembered + "\n/sys/x\n");
    if (found != null) {
      Files.writeString(host.disk().resolve("device/cid"), " " + found + " \n");
    }

    assertThat(host.runToEnd().status()).isZero();

    assertThat(host.starts()).hasSize(1);
    assertThat(host.marks.resolve("data-disk")).hasContent(remembered + "\n/sys/x\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"device/cid", "device/serial", "serial", "device/wwid", "wwid"})
  void storesTheSerialNumberOfTheDisk(String file) throws Exception {
    host.addLog();
    Path disk = host.disk();
    Files.writeString(disk.resolve("wwid"), "last");
    Files.writeString(disk.resolve("device/cid"), " \n");
    Files.writeString(disk.resolve(file), "  S N 1\n");

    host.runToEnd();

    assertThat(host.marks.resolve("data-disk"))
        .hasContent("S N 1\n" + disk.toRealPath().resolve(file) + "\n");
  }

  @Test
  void storesThatADiskHasNoSerialNumber() throws Exception {
    host.addLog();
    host.runToEnd();
    assertThat(host.marks.resolve("data-disk")).hasContent("unknown\nunknown\n");
  }

  @Test
  void marksDataWithoutAMarkAsFound() throws Exception {
    host.addLog();

    host.runToEnd();

    assertThat(host.markNames()).containsExactly("data-disk", "x-k3s-m-1-unknown.found");
    assertThat(Files.readAllLines(host.marks.resolve("x-k3s-m-1-unknown.found")))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("install-id: \"" + INSTALL_ID + "\""),
            EtcdRunFixture::assertNow);
  }

  @Test
  void addsNoMarkToMarkedData() throws Exception {
    host.addLog();
    host.addMark(MEMBER, "started", STRANGER);

    host.runToEnd();

    assertThat(host.markNames()).containsExactly("data-disk", MEMBER + ".started");
  }

  @ParameterizedTest
  @CsvSource({
    "intended, x-k3s-m-1-8211f1d0f64f3269",
    "met, x-k3s-m-1-8211f1d0f64f3269",
    "intended, m.edge.huatai.me-1f"
  })
  void marksAnIntendedMemberAsStarted(String state, String stem) throws Exception {
    host.addLog();
    host.addMark(stem, state, INSTALL_ID);

    host.runToEnd();

    assertStarted(stem);
    assertThat(host.markNames())
        .containsExactlyInAnyOrder("data-disk", stem + "." + state, stem + ".started");
  }

  @ParameterizedTest
  @ValueSource(strings = {"started", "left"})
  void statesOnlyAdvance(String state) throws Exception {
    host.addLog();
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addMark("renamed-" + ID, state, INSTALL_ID);
    List<String> before = host.markNames();

    host.runToEnd();

    assertThat(host.starts()).hasSize(1);
    assertThat(host.markNames()).containsAll(before).hasSize(before.size() + 1);
    assertThat(host.marks.resolve(MEMBER + ".started")).doesNotExist();
  }

  @Test
  void ignoresMarksOfOtherCards() throws Exception {
    host.addLog();
    host.addMark(MEMBER, "intended", STRANGER);

    host.runToEnd();

    assertThat(host.starts()).hasSize(1);
    assertThat(host.markNames()).containsExactly("data-disk", MEMBER + ".intended");
  }

  @Test
  void anUnreadableMarkCountsAsAMarkOfAnotherCard() throws Exception {
    host.addLog();
    Files.writeString(host.marks.resolve(MEMBER + ".intended"), "\0\0\0");

    host.runToEnd();

    assertThat(host.starts()).hasSize(1);
    assertThat(host.markNames()).containsExactly("data-disk", MEMBER + ".intended");
  }

  @Test
  void storesTheVersionThatWritesTheData() throws Exception {
    host.addLog();
    host.program("v3.5.2");
    host.runToEnd();
    assertThat(host.marks.resolve("data-version")).hasContent("3.5.2");

    host.program("v3.5.16");
    assertThat(host.runToEnd().status()).isZero();
    assertThat(host.marks.resolve("data-version")).hasContent("3.5.16");
    assertThat(host.markNames()).contains("x-k3s-m-1-unknown.found");
  }

  @Test
  void refusesAnEtcdOfAnOlderMinorVersion() throws Exception {
    host.addLog();
    Files.writeString(host.marks.resolve("data-version"), "3.6.1\n");
    host.program("v3.5.35");

    assertRefused("3.6.1", "3.5.35", host.data.toString());
    assertThat(host.marks.resolve("data-version")).hasContent("3.6.1");
  }

  /** Only a run by a person installs an older etcd. */
  @Test
  void acceptsAnOlderEtcdOfTheSameMinorVersion() throws Exception {
    host.addLog();
    Files.writeString(host.marks.resolve("data-version"), "3.5.16\n");
    host.program("v3.5.9");

    assertStarts("3.5.9");
    assertThat(host.marks.resolve("data-version")).hasContent("3.5.9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "3.5", "3.5.x", "x", "3.5.16.1"})
  void ignoresAnInvalidVersion(String note) throws Exception {
    host.addLog();
    Files.writeString(host.marks.resolve("data-version"), note);
    host.program("v3.5.2");

    assertStarts("3.5.2");
  }

  @Test
  void storesTheSettingsOfTheRunningEtcd() throws Exception {
    host.addLog();
    Files.writeString(host.root.resolve("ca.pem"), "x");

    Process process = host.start();
    process.waitFor();

    assertThat(host.run.resolve("running.yml"))
        .hasContent(
            "# process %d\n# ca %s\nname: m\n"
                .formatted(process.pid(), Sha256.of("x".getBytes(StandardCharsets.UTF_8))));
  }

  @Test
  void storesTheSettingsOfAFirstStart() throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);
    host.program("v3.5.2");
    host.runToEnd();

    assertThat(host.run.resolve("running.yml")).content().contains("# permit " + MEMBER);
    assertThat(host.marks.resolve("data-version")).hasContent("3.5.2");
  }

  @Test
  void startsWithoutItsFolderInRun() throws Exception {
    host.addLog();
    Files.delete(host.run);

    assertStarts("unknown");
    assertThat(host.starts()).hasSize(1);
  }
}
