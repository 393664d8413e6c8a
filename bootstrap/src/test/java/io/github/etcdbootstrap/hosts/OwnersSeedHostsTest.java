package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.FatStick;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Uses a real seed unchanged, with certificates from cfssl and the owner's conf.yml.in. It is on a
 * FAT stick that is carried from host to host.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({
  "conf/",
  "core/conf/",
  "core/model/",
  "core/pki/",
  "core/port/",
  "core/seed/",
  "core/text/",
  "member/command/PlanCommand",
  "test-fixtures/etcd/*",
  "test-fixtures/fat-stick",
  "test-fixtures/packages",
  "test-fixtures/prepare.sh",
  "test-fixtures/seeds/*",
  "test-fixtures/selftest"
})
class OwnersSeedHostsTest {
  private static final int WRONG_INPUT = 2;
  private static final int PENDING = 3;

  /** Keys in the template that have no value, belong to the program, are dangerous or too new. */
  private static final List<String> ODD_KEYS =
      List.of(
          "wal-dir",
          "cors",
          "discovery",
          "discovery-fallback",
          "initial-cluster",
          "initial-cluster-state",
          "strict-reconfig-check",
          "enable-v2",
          "enable-pprof",
          "proxy",
          "proxy-failure-wait",
          "self-signed-cert-validity",
          "cipher-suites",
          "tls-min-version");

  private static final int NOT_AS_IT_SHOULD_BE = 1;

  @AutoClose
  private final TestCluster cluster =
      TestCluster.ofBareHosts(getClass(), 3, TestSeed.on(FatStick.plug(getClass())), "--template");

  @Test
  @Order(2)
  void hostsFormAClusterOneAfterTheOther() {
    String mount = cluster.hosts.shell(1, "grep ' /media/usb ' /proc/mounts").expect(0).out();
    assertThat(mount).containsPattern(" (vfat|fuseblk) ");
    Stream.of(cluster.all()).forEach(cluster::teachNames);

    Result first = runsAsPlanned(1);
    assertThat(first.out())
        .contains("1 of 3 up; run java -jar " + TestCluster.JAR + " " + Phrases.ON_THE_NEXT);
    runsAsPlanned(2);
    Result last = runsAsPlanned(3);
    assertThat(last.lastLine()).startsWith("x-k3s-m-3 " + Phrases.IS_A_HEALTHY_MEMBER + " (");

    cluster.awaitHealthy(cluster.all());
    cluster.awaitVoters(1, "3.5.2");
    Stream.of(cluster.all()).forEach(this::assertConfYmlCannotStartANewMember);
    assertThat(first.err().lines().filter(line -> line.contains("conf.yml.in")))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("warning: ").contains("`log-level` is debug"),
            line -> assertThat(line).startsWith("note: ").contains(ODD_KEYS),
            line -> assertThat(line).startsWith("note: "));
    assertThat(first.err()).contains("election-timeout: 5000");
    assertThat(names(cluster.seed.file("members"))).hasSize(6);
    assertThat(names(cluster.seed.stick()))
        .contains("birth.yml")
        .noneMatch(name -> name.startsWith("."));
    assertWarnsOnceOfReadableKeys(first);
  }

  private Result runsAsPlanned(int host) {
    List<String> planned = cluster.run(host, "plan").expect(PENDING).lines();
    Result run = cluster.run(host, "--verbose").expect(0);
    assertThat(PlanHostsTest.changes(run)).isEqualTo(planned).hasSizeGreaterThan(20);
    return run;
  }

  private void assertWarnsOnceOfReadableKeys(Result first) {
    String warning =
        "warning: keys or tokens in /media/usb can be read by other users: files on \\w+"
            + " have no"
            + " modes; mount it with the option umask=077\n";
    assertThat(first.err()).containsPattern(warning);
    Result quiet = cluster.run(1).expect(0);
    assertThat(quiet.out())
        .startsWith(Phrases.NOTHING_TO_CHANGE)
        .containsPattern(" \\(\\d+ warnings");
    assertThat(quiet.err()).isEmpty();
    assertThat(cluster.run(1, "verify").expect(0).err()).containsPattern(warning);
  }

  private static List<String> names(Path folder) {
    return TestFolder.list(folder).stream().map(file -> file.getFileName().toString()).toList();
  }

  private void assertConfYmlCannotStartANewMember(int host) {
    List<String> conf = cluster.hosts.exec(host, "cat", "/etc/etcd/conf.yml").lines();
    assertThat(conf).noneMatch(line -> line.startsWith("initial-cluster:"));
    assertThat(conf).anyMatch(line -> line.matches("initial-cluster-state: *['\"]?existing['\"]?"));
    assertThat(conf).contains("snapshot-count: 5000");
    assertThat(String.join("\n", conf)).doesNotContain("NODE", "DOMAIN", "INITTOKEN");
  }

  @Test
  @Order(1)
  void refusesNamesThatDoNotResolve() {
    DiskSnapshot disk = DiskSnapshot.of(cluster.hosts.disk(1));
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    Result result = cluster.run(1).expect(WRONG_INPUT);

    for (int member : cluster.all()) {
      assertThat(result.err()).contains(TestHosts.name(member) + ".edge.huatai.me");
    }
    assertThat(result.err()).contains("manage-hosts");
    assertThat(DiskSnapshot.of(cluster.hosts.disk(1)).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
  }

  /** The same stick is accepted below a folder that only root can enter. */
  @Test
  @Order(3)
  @Tag("variants")
  void copiesNoSnapshotToAFolderThatOthersCanRead() {
    cronCopiesTo("/media/usb/backups");
    assertThat(cluster.run(1, "verify").expect(NOT_AS_IT_SHOULD_BE).out())
        .contains(
            "; "
                + Phrases.NO_SNAPSHOT_IS_COPIED_TO
                + " /media/usb/backups/x-k3s-m-1: "
                + Phrases.OTHER_USERS_CAN_READ)
        .containsPattern(
            "umask=077 "
                + Phrases.TO_ITS_OPTIONS_IN
                + " /etc/fstab, "
                + Phrases.THEN_RUN_UMOUNT
                + " /media/usb\n");
    assertThat(names(cluster.seed.file("backups/x-k3s-m-1"))).isEmpty();

    String below = "mkdir -p /root/nas && mount --bind /media/usb /root/nas";
    cluster.hosts.shell(1, below).expect(0);
    cronCopiesTo("/root/nas/backups");
    cluster.run(1, "verify").expect(0);
    assertThat(names(cluster.seed.file("backups/x-k3s-m-1")))
        .anyMatch(name -> name.matches("scheduled-.*\\.db"));
  }

  private void cronCopiesTo(String folder) {
    String copies =
        "sed 's|^COPY_TO=.*|COPY_TO=%s|' /etc/periodic/hourly/etcd-snapshot >/tmp/copies && sh"
            + " /tmp/copies";
    cluster.hosts.shell(1, copies.formatted(folder)).expect(0);
  }
}
