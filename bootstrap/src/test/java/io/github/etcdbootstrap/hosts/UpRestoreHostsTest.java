package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** One command on the laptop restores the cluster after a disaster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
@Covers(
    value = {
      "member/command/RestoreCommand",
      "member/membership/RestoreCheck",
      "member/plan/ClusterRestore",
      "owner/files/",
      "owner/up/restore/"
    },
    usual = {
      "owner/up/",
      "owner/up/fleet/",
      "owner/up/host/",
      "owner/up/step/",
      "sh/cron/etcd-snapshot",
      "sh/ssh/look"
    })
class UpRestoreHostsTest {
  private static final int REFUSED = 4;
  private static final String ETCDCTL =
      ". /etc/profile; ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcdctl ";
  private static final String HOURLY = "run-parts /etc/periodic/hourly";

  private static final String NEWER = "3.6.17";

  /** Takes a folder and a tarball of etcd. */
  private static final String NEWER_SNAPSHOT =
      """
      set -e
      cd %s && mkdir newer && tar -xzf %s -C newer --strip-components=1
      newer/etcd --data-dir newer/data >newer/log 2>&1 &
      trap 'kill $!' EXIT
      until newer/etcdctl endpoint health; do sleep 1; done
      newer/etcdctl put newer etcd
      newer/etcdctl snapshot save newer.db
      """;

  /** Installs a fake K3s, which only has a service and calls its node ready. */
  private static final String K3S =
      """
      cat >/etc/init.d/k3s <<'END'
      #!/sbin/openrc-run
      command=/bin/sleep
      command_args=99999
      command_background=yes
      pidfile=/run/k3s.pid

      END
      cat >/usr/local/bin/k3s <<'END'
      #!/bin/sh
      case $* in
        *" lease "*) date -u +%FT%T ;;
        *" nodes "*) echo "$(hostname) $(cat /proc/sys/kernel/random/boot_id) True v1 127.0.0.1" ;;
      esac
      END
      chmod 755 /etc/init.d/k3s /usr/local/bin/k3s
      mkdir -p /etc/rancher/k3s; echo 'kind: Config' >/etc/rancher/k3s/k3s.yaml
      rc-update add k3s default && rc-service k3s start
      """;

  /** Starts a process of K3s that outlives its service, as a slow one does under OpenRC. */
  private static final String SLOW_K3S =
      "setsid sh -c 'printf k3s-server >/proc/$$/comm; while sleep 1; do :; done' >/dev/null 2>&1 &";

  private static final String FIND_K3S = "grep -qsx k3s-server /proc/[0-9]*/comm";

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpRestoreHostsTest.class, 3);

  /** Creates a cluster with a snapshot on the laptop, and writes another key after that. */
  @BeforeEach
  void aClusterThatHasRunForAWhile() {
    SavedCluster.ETCD.putInto(laptop);
    // The name of K3s' own keys follows from its token, which this host has.
    String token = "mkdir -p %1$s; echo K10ab::server:another >%1$s/token; ";
    laptop
        .hosts
        .shell(
            1,
            token.formatted("/var/lib/rancher/k3s/server")
                + ETCDCTL
                + "put /bootstrap/ae448ac86c4e x; etcdctl put before snapshot; "
                + HOURLY)
        .expect(0);
    laptop.up().expect(0);
    put("later", "written");
  }

  @Test
  void restoresTheSnapshotOnNewCards() {
    laptop.newCards(1, 2, 3);
    assertThat(laptop.up().expect(REFUSED).out())
        .contains(Phrases.NO_PI_HAS_ANY_DATA_OF + " k3s: " + Phrases.ALL_CARDS_ARE_NEW)
        .containsPattern("do: restore the state of .* ago: java .* cluster restore\n");

    Result restored = laptop.up("--restore", "--yes").expect(0);

    assertThat(restored.out())
        .containsPattern(
            Phrases.ETCD_CLUSTER_K3S_HAS_NO_MAJORITY
                + ". "
                + Phrases.THIS_RESTORES
                + " the state of \\d{4}-");
    System.out.printf("cluster restore: %.1f s%n", restored.seconds());
    assertRestored();
    for (int host : new int[] {1, 2, 3}) {
      String told = "grep -h ^token: /etc/rancher/k3s/config.yaml.d/etcd.yaml";
      assertThat(laptop.hosts.shell(host, told).expect(0).out()).isEqualTo("token: \"another\"\n");
    }
    assertThat(here("saved-")).as("all cards may be lost again today").hasSize(1);
  }

  /** After a fire, only a copy of the file is left. */
  @Test
  @Tag("variants")
  void restoresAFileWithNewCardsAndANewLaptop() throws IOException {
    Files.copy(Path.of(snapshot()), laptop.seed("../brought.db"));
    laptop.newCards(1, 2, 3);
    laptop.forget();
    laptop.seedWithRelease(3);

    laptop.cutAt(Phrases.COPYING_DATA_TO_RESTORE, "", "up", "--restore", "brought.db");
    assertThat(laptop.up().expect(0).out())
        .contains(Phrases.CONTINUING_TO_RESTORE + " brought.db")
        .contains(Phrases.K3S_NEEDS_TOKEN_OF_THIS_DATA + " ");

    assertRestored();
  }

  /** The snapshot comes from another etcd, like one of K3s' own. */
  @Test
  @Tag("variants")
  void installsTheNewerEtcdOfASnapshot() {
    laptop.newCards(1, 2, 3);
    laptop.forget();
    laptop.seedWithRelease(3);
    laptop.knowing(NEWER);
    String home = laptop.seed("..").normalize().toString();
    String taken =
        NEWER_SNAPSHOT.formatted(home, laptop.seed("etcd-v" + NEWER + "-linux-amd64.tar.gz"));
    laptop.hosts.fromOutside("sh", "-c", taken).expect(0);

    assertThat(laptop.up("--restore", "newer.db").expect(0).out())
        .contains(
            ("newer.db "
                    + Phrases.WAS_WRITTEN_BY_ETCD
                    + " 3.6, which etcd %s cannot read, so k3s gets etcd %s")
                .formatted(TestSeed.FIRST, NEWER));

    for (int host : new int[] {1, 2, 3}) {
      assertThat(get(host, "newer")).isEqualTo("etcd");
    }
  }

  /** The owner runs the same command twice. */
  @Test
  @Tag("variants")
  void restoresOnlyOnceAndLetsAMissingHostJoin() {
    TestCluster.of(laptop, 3).loseMember(3);
    Result restored = laptop.onTerminal("k3s", "up", "--restore", snapshot());
    assertThat(restored.exit()).as(restored.out()).isEqualTo(1);
    assertThat(restored.out())
        .contains(Phrases.IF_ONLY_POWER_OR_NETWORK_FAILED + ":")
        .contains(TestHosts.name(3) + " " + Phrases.MAY_STILL_HAVE_OLD_DATA + ".");
    put("later", "again");
    laptop.hosts.boot(3);
    laptop.letIn(3);

    assertThat(laptop.onTerminal("", "up", "--restore", snapshot()).expect(0).out())
        .contains(Phrases.HAS_BEEN_IN_USE_SINCE);

    for (int host : new int[] {1, 2, 3}) {
      assertThat(get(host, "before")).isEqualTo("snapshot");
      assertThat(get(host, "later")).isEqualTo("again");
    }
  }

  /** The last host still has all data, including the last write. */
  @Test
  @Tag("up")
  @RunsJobs("restore-survivor")
  void restoresAllDataFromTheLastHost() {
    deleteSnapshots();
    laptop.newCards(2, 3);
    Result plain = laptop.up();
    assertThat(plain.exit()).isNotZero();
    assertThat(plain.out())
        .contains(Phrases.HAS_LOST_ITS_QUORUM_FOR_GOOD)
        .contains("cluster restore");

    assertThat(laptop.up("--restore", "--yes").expect(0).out())
        .contains(Phrases.THIS_RESTORES + " " + Phrases.LATEST_DATA_ON + " x-k3s-m-1");

    for (int host : new int[] {1, 2, 3}) {
      assertThat(get(host, "before")).isEqualTo("snapshot");
      assertThat(get(host, "later")).isEqualTo("written");
    }
  }

  /** Deletes all snapshots, as in a cluster that is less than an hour old. */
  private void deleteSnapshots() {
    TestFolder.remove(laptop.seed("snapshots"));
    laptop.hosts.shell(1, "rm -rf /var/lib/etcd-bootstrap/snapshots").expect(0);
  }

  /** The printed command restores the replaced data. */
  @Test
  @Tag("up")
  @RunsJobs("restore-backup")
  void replacesARunningClusterOnlyIfTheOwnerTypesItsName() {
    startK3s();
    assertThat(laptop.up("--restore", "--yes").expect(REFUSED).out())
        .containsPattern(
            Phrases.ETCD_CLUSTER_K3S_IS_RUNNING
                + ". "
                + Phrases.THIS_RESTORES
                + " the state of \\d{4}-")
        .contains(Phrases.RUN_SAME_COMMAND_ON_TERMINAL);
    laptop.onTerminal("yes", "up", "--restore").expect(REFUSED);
    assertThat(get(1, "later")).isEqualTo("written");
    laptop.hosts.shell(2, SLOW_K3S).expect(0);
    Wait.until("it runs", Duration.ofMinutes(1), () -> laptop.hosts.shell(2, FIND_K3S).exit() == 0);

    String said = laptop.onTerminal("k3s", "up", "--restore").expect(0).out();

    assertRestored();
    assertThat(laptop.hosts.shell(2, FIND_K3S).exit())
        .as("no old process of K3s can write to the restored data")
        .isNotZero();
    for (int host : new int[] {1, 2, 3}) {
      assertThat(said).contains(TestHosts.name(host) + ": " + Phrases.K3S_IS_RUNNING_AGAIN);
      laptop.hosts.shell(host, "rc-service k3s status").expect(0);
    }
    Matcher back =
        Pattern.compile("To go back to it:\\s+.* cluster restore (\\S+[.]db)").matcher(said);
    assertThat(back.find()).as(said).isTrue();
    String file = back.group(1);
    laptop.hosts.fromOutside("gzip", file).expect(0);
    laptop.onTerminal("k3s", "up", "--restore", file + ".gz").expect(0);
    assertThat(get(2, "later")).isEqualTo("written");
  }

  @Test
  @Tag("variants")
  void thePlainCommandStartsARestoredMemberThatHasNeverRun() {
    // The restore ends after it has written the birth, since it cannot mark its member.
    String marks = "/var/lib/etcd-bootstrap/marks";
    String trap = "mount --bind %1$s %1$s && mount -o remount,ro,bind %1$s".formatted(marks);
    List.of(1, 2, 3).forEach(host -> laptop.hosts.shell(host, trap).expect(0));
    Result failed = laptop.onTerminal("k3s", "up", "--restore", snapshot());
    assertThat(failed.exit()).isNotZero();
    assertThat(failed.out()).contains(Phrases.ETCD_IS_STOPPED).doesNotContain(Phrases.FIRST_STOP);
    List.of(1, 2, 3).forEach(host -> laptop.hosts.shell(host, "umount " + marks).expect(0));

    laptop.up().expect(0);
    assertThat(get(3, "before")).isEqualTo("snapshot");
    assertThat(get(3, "later")).isEmpty();
  }

  private void startK3s() {
    for (int host : new int[] {1, 2, 3}) {
      laptop.hosts.shell(host, K3S).expect(0);
    }
  }

  private String snapshot() {
    return here("scheduled-").get(0);
  }

  private List<String> here(String kind) {
    try (Stream<Path> files = Files.list(laptop.seed("snapshots"))) {
      return files
          .map(Path::toString)
          .filter(file -> file.endsWith(".db") && file.contains("/" + kind))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void assertRestored() {
    for (int host : new int[] {1, 2, 3}) {
      assertThat(get(host, "before")).isEqualTo("snapshot");
      assertThat(get(host, "later")).as("was written after the snapshot").isEmpty();
    }
  }

  private void put(String key, String value) {
    laptop.hosts.shell(2, ETCDCTL + "put " + key + " " + value).expect(0);
  }

  private String get(int host, String key) {
    String get = ETCDCTL + "get --print-value-only " + key;
    return laptop.hosts.shell(host, get).expect(0).out().strip();
  }
}
