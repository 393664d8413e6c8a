package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the rules for disks, services, power and heat. All lines of the kernel are made up from its
 * source.
 */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class VitalsScriptTest {
  @TempDir private Path folder;
  private ScriptHost host;

  @BeforeEach
  void aPi() throws Exception {
    host = new ScriptHost(folder);
    host.put("proc/stat", "cpu  10 0 10 80 0 0 0 0 0 0\n");
    host.put("proc/meminfo", "MemTotal: 2000 kB\nMemFree: 1 kB\nMemAvailable: 1500 kB\n");
    host.put("proc/mounts", "");
    host.put("run/etcd-bootstrap/x", "");
    host.command("df", "echo title; echo card 30000000 0 20000000 33% /");
    host.command("dmesg", "cat %s/kernel".formatted(host.root));
  }

  private Vitals at(int uptime) throws IOException {
    host.put("proc/uptime", uptime + ".50 1.0\n");
    return new Vitals(
        "pi",
        Place.HERE,
        host.run("set -- pi\n" + Program.script(Vitals.SCRIPT).text()).lines().toList());
  }

  private List<String> warnings(Vitals vitals) {
    return new VitalsFindings(vitals).powerAndHeat().stream().map(Finding::text).toList();
  }

  @Test
  void reportsTheArgumentsOfK3sService() throws IOException {
    host.put("etc/init.d/k3s", "command_args=\"server '--disable' traefik >>log\"\n");

    assertThat(at(100).k3s().arguments()).containsExactly("--disable", "traefik");
  }

  @Test
  void aMachineWithoutSensorsShowsNothingOfThem() throws IOException {
    Vitals vitals = at(7200);

    assertThat(vitals.celsius()).isEmpty();
    assertThat(vitals.power()).isEmpty();
    assertThat(vitals.memoryPercent()).contains(25L);
    assertThat(vitals.uptime()).contains(Duration.ofHours(2));
    assertThat(vitals.freeBytes()).isPresent();
  }

  private List<String> problems() throws IOException {
    return new VitalsFindings(at(100)).all().stream().map(Finding::toString).toList();
  }

  /** A card of 30 GB, on which K3s may have its folder. */
  @ParameterizedTest
  @CsvSource({
    "3100000, true, ''",
    "2900000, true, 'warning: pi: the disk of / is over 90 % full'",
    "900000, true, 'error: pi: the disk of / is over 95 % full, so K3s evicts pods'",
    "900000, false, 'warning: pi: the disk of / is over 90 % full'",
    "100000, false, 'error: pi: the disk of / is nearly full'"
  })
  void aDiskIsFullBeforeK3sEvictsPods(int free, boolean hasK3s, String problem) throws IOException {
    if (hasK3s) {
      host.put("var/lib/rancher/k3s/x", "");
    }
    host.command(
        "df",
        "echo title; shift; for folder; do [ ! -d $folder ] || echo card 30000000 0 %d 0%% /; done"
            .formatted(free));
    assertThat(problems().stream().map(text -> text.lines().findFirst().orElseThrow()))
        .containsExactlyElementsOf(problem.lines().toList());
  }

  @Test
  void aServiceHasToRunAndToStartAtTheNextBoot() throws IOException {
    host.put("etc/init.d/sshd", "x");
    assertThat(problems()).as("one that the owner has not turned on").isEmpty();
    Files.createDirectories(host.root.resolve("run/openrc/started"));
    Files.createSymbolicLink(host.root.resolve("run/openrc/started/sshd"), Path.of("x"));
    assertThat(problems())
        .containsExactly(
            "warning: sshd will not start at the next boot of pi\n  do: rc-update add sshd default");
    host.put("etc/runlevels/default/sshd", "");
    assertThat(problems()).isEmpty();
    host.command("id", "echo 0");
    host.command("rc-status", "echo other; echo sshd");
    assertThat(problems())
        .containsExactly("warning: sshd has crashed on pi\n  do: rc-service sshd restart");
    host.put("run/openrc/options/sshd/child_pid", "77\n");
    assertThat(problems()).singleElement().asString().contains("sshd does not run on pi");
  }

  @ParameterizedTest
  @CsvSource({
    "3, 20, true",
    "0, 20, false",
    "1, 20, false",
    "2, 1700, true",
    "3, 1900, false",
    "3, -3600, false"
  })
  void aServiceIsWellOnceItHasStayedUp(int restarts, int seconds, boolean keepsExiting)
      throws IOException {
    supervise("etcd", 100);
    respawn("etcd", restarts, seconds);

    Vitals vitals = at(900);
    assertThat(vitals.keepsExiting("etcd")).isEqualTo(keepsExiting);
    assertThat(vitals.sinceLastStartOf("etcd").isPresent()).isEqualTo(keepsExiting);
  }

  /** Lets a service run in a process that has started at this uptime, which is also its ID. */
  private void supervise(String service, int uptime) throws IOException {
    host.put("etc/init.d/" + service, "x");
    Path started = Files.createDirectories(host.root.resolve("run/openrc/started"));
    Files.createSymbolicLink(started.resolve(service), Path.of("x"));
    host.command("wget", "");
    host.put(
        "proc/%d/stat".formatted(uptime),
        "7 (a b) S" + " 0".repeat(18) + " " + uptime * 100 + " 0\n");
    host.put("run/openrc/options/%s/child_pid".formatted(service), "" + uptime);
  }

  @Test
  void theLoadIsUnknownIfTheKernelCountsNoTime() throws IOException {
    assertThat(at(900).cpuPercent()).isEmpty();
  }

  private void respawn(String service, int count, int secondsAgo) throws IOException {
    Path file = host.put("run/openrc/options/%s/start_count".formatted(service), "" + count);
    Files.setLastModifiedTime(
        file.resolveSibling("child_pid"), FileTime.from(Instant.now().minusSeconds(secondsAgo)));
  }

  @Test
  void exitsStillCountAfterOpenRcHasResetItsCount() throws IOException {
    supervise("etcd", 100);
    respawn("etcd", 4, 700);
    at(900);
    respawn("etcd", 0, 100);

    assertThat(at(1500).keepsExiting("etcd")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"330, Z, false", "330, +08:00, false", "600, +08:00, true", "330, -03:30, false"})
  void exitsOfK3sDoNotCountUntilEtcdHasItsFirstQuorum(
      int secondsAgo, String zone, boolean keepsExiting) throws IOException {
    supervise("etcd", 100);
    supervise("k3s", 3000);
    respawn("k3s", 9, 300);
    host.put(
        "var/log/etcd/etcd.log",
        "{\"ts\":\"%tFT%<tT.634%<tz\",\"msg\":\"ready to serve client requests\"}\n"
            .formatted(Instant.now().atOffset(ZoneOffset.of(zone)).minusSeconds(secondsAgo)));

    assertThat(at(3300).keepsExiting("k3s")).isEqualTo(keepsExiting);
  }

  @ParameterizedTest
  @CsvSource({"160, false", "400, true"})
  void exitsOfK3sWhileEtcdStartedDoNotLast(int lastStart, boolean keepsExiting) throws IOException {
    supervise("etcd", 100);
    supervise("k3s", lastStart);
    respawn("k3s", 5, 200);

    assertThat(at(900).keepsExiting("k3s")).isEqualTo(keepsExiting);
  }

  @Test
  void seesTheLockOfUpThatAContainerDoesNotList() throws IOException {
    Path lock = host.put("run/etcd-bootstrap/up.lock", "");
    assertThat(at(900).isLockedByUp()).isFalse();

    Files.createSymbolicLink(host.put("proc/7/fd/0", "").resolveSibling("9"), lock);
    assertThat(at(900).isLockedByUp()).isTrue();
  }

  @Test
  void reportsPackagesAndLowMemory() throws IOException {
    host.put("lib/apk/db/installed", "t:900000000\n\nt:1800000000\n\nt:1700000000\n");
    host.put("usr/share/kernel/rpi/kernel.release", "99.1\n");
    host.put("proc/meminfo", "MemTotal: 2000 kB\nMemAvailable: 40 kB\n");

    Vitals vitals = at(900);

    assertThat(vitals.updated()).contains(LocalDate.parse("2027-01-15"));
    assertThat(vitals.isOutdated()).isTrue();
    assertThat(problems()).anyMatch(problem -> problem.contains(" of memory"));
  }

  @Test
  void anEmptySnapshotIsNoBackup() throws IOException {
    host.put("var/lib/etcd-bootstrap/snapshots/scheduled-20270101T000000Z.db", "");
    Vitals vitals = at(900);

    assertThat(vitals.backupAge()).isEmpty();
    assertThat(vitals.files().damagedSnapshots()).containsExactly("scheduled-20270101T000000Z.db");
  }

  @Test
  void aProblemOfVerifyEndsWhenItsFileChanges() throws IOException {
    host.command("id", "echo 0");
    host.put("etc/etcd/conf.yml", "data-dir: /var/lib/etcd\n");
    Files.setLastModifiedTime(host.put("bad", "x"), FileTime.fromMillis(5000));
    host.put("run/etcd-bootstrap/last-verify", "wrong\t/bad\t5 1\nmissing\t/gone\t\nslow\n");
    assertThat(at(900).problemsOfVerify()).containsExactly("wrong", "missing", "slow");

    host.put("bad", "y");
    host.put("gone", "");
    assertThat(at(900).problemsOfVerify()).containsExactly("slow");
  }

  @Test
  void namesTheDiskOfEtcdIfItIsNotMounted() throws IOException {
    host.put("etc/etcd/conf.yml", "data-dir: /mnt/ssd/etcd\n");
    host.put(
        "etc/fstab", "UUID=1 / ext4\n#UUID=2 /mnt ext4\nUUID=3 /mnt/s ext4\nUUID=4 /mnt/ssd/ ext4");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("the disk of /mnt/ssd is not mounted");

    host.put("proc/mounts", "/dev/sda1 /mnt/ssd ext4 rw 0 0\n");
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quiet\r\n",
        "cgroup_enable=memory cgroup_disable=memory",
        "quiet\ncgroup_enable=memory\n"
      })
  void thePrintedCommandTurnsTheMemoryCgroupOn(String cmdline) throws IOException {
    host.command("id", "echo 0");
    host.put("etc/init.d/k3s-agent", "#");
    host.put("boot/cmdline.txt", cmdline);
    Finding found = new VitalsFindings(at(900)).blockedK3s().findFirst().orElseThrow();

    host.run(Spelled.text(found.remedy()).replace("/boot", host.root + "/boot"));
    assertThat(new VitalsFindings(at(900)).blockedK3s()).isEmpty();
  }

  @Test
  void onlyTheLockOfUpCountsAsARunningUp() throws IOException {
    host.put("proc/locks", "1: FLOCK  ADVISORY  WRITE 7 b3:02:4711 0 EOF\n");
    assertThat(at(100).isLockedByUp()).as("after a boot, when there is no such file").isFalse();
    Object inode = Files.getAttribute(host.put("run/etcd-bootstrap/up.lock", ""), "unix:ino");
    assertThat(at(100).isLockedByUp()).isFalse();
    host.put("proc/locks", "1: FLOCK  ADVISORY  WRITE 7 00:1a:" + inode + " 0 EOF\n");
    assertThat(at(100).isLockedByUp()).isTrue();
  }

  /** A second with a minus sign is one at which the voltage was back. */
  @ParameterizedTest
  @CsvSource({
    "'31 -32 420 -421 841 -842', 900, weak",
    "'31 -32 420 -421', 900, ok",
    "'31 -32 420 -421 841 -842', 87000, ok",
    "31, 900, weak",
    "890, 900, ok"
  })
  void aSupplyIsWeakIfTheVoltageDropsOftenOrForLong(String seconds, int uptime, String power)
      throws IOException {
    host.put("sys/class/hwmon/hwmon1/name", "rpi_volt\n");
    host.put(
        "kernel",
        Stream.of(seconds.split(" "))
            .map(
                second ->
                    "[%5s.104000] hwmon hwmon1: %s\n"
                        .formatted(
                            second.replace("-", ""),
                            second.startsWith("-")
                                ? "Voltage normalised"
                                : "Undervoltage detected!"))
            .collect(Collectors.joining()));

    assertThat(at(uptime).power()).contains(power);
  }

  @Test
  void powerIsUnknownIfTheKernelsLogCannotBeRead() throws IOException {
    host.put("sys/class/hwmon/hwmon1/name", "rpi_volt\n");

    assertThat(at(900).power()).contains("unknown");
  }

  @Test
  void aPiIsTooHotAfterHalfAnHourUntilItHasCooledDown() throws IOException {
    String sensor = "sys/class/thermal/thermal_zone0/temp";
    host.put(sensor, "81500\n");
    assertThat(warnings(at(100))).isEmpty();
    host.put(sensor, "78000\n");
    assertThat(warnings(at(1000))).isEmpty();
    assertThat(warnings(at(1900))).containsExactly("pi is too hot, which slows it down");

    host.put(sensor, "70000\n");
    assertThat(warnings(at(2000))).isEmpty();
    host.put(sensor, "81500\n");
    assertThat(warnings(at(2100))).isEmpty();
  }

  /**
   * One connection from 192.168.7.13 is stalled, and the parameters describe a second one. The
   * connection in the other direction looks fine, and its inode is the highest.
   */
  @ParameterizedTest
  @CsvSource({"00000000, 0, true", "00000000, 1, false", "00000002, 0, false"})
  void aStalledConnectionCountsUnlessAnotherFromThatMemberWorks(
      String retransmits, int probes, boolean isReached) throws IOException {
    String row = "0: %s %s 01 00000000:00000000 00:00000000 %s 100 %d %d 1\n";
    host.put("proc/net/tcp", row.formatted("0C07A8C0:C001", "0D07A8C0:094C", "00000000", 0, 900));
    String mapped = "0000000000000000FFFF0000";
    String peerPort = mapped + "0C07A8C0:094C";
    host.put(
        "proc/net/tcp6",
        row.formatted(peerPort, mapped + "0D07A8C0:C002", "00000008", 0, 500)
            + row.formatted(peerPort, mapped + "0D07A8C0:C003", retransmits, probes, 400));

    assertThat(at(100).network().reaches(new IpAddress("192.168.7.13"))).isEqualTo(isReached);
  }

  @ParameterizedTest
  @CsvSource({
    "Out of memory: Killed process 7 (crond), 600, true",
    "Out of memory: Killed process 7 (crond), 87000, false",
    "'oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/kubepods,task_memcg=/kubepods/pod1', 600, true",
    "'oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/kubepods/pod1,task=dd', 600, false",
    "Memory cgroup out of memory: Killed process 7 (dd), 600, false"
  })
  void namesMemoryForADayUnlessAPodHasMetItsOwnLimit(String logged, int uptime, boolean isNamed)
      throws IOException {
    host.put("kernel", "[  500.123456] " + logged + "\n");

    assertThat(new VitalsFindings(at(uptime)).all())
        .filteredOn(finding -> finding.text().startsWith("pi ran out of memory"))
        .hasSize(isNamed ? 1 : 0);
  }
}
