package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** `up` takes a cluster to the next minor versions of etcd and back while clients write. */
@Tag("upgrades")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"member/plan/MinorStepRule", "owner/up/etcd/"})
class MinorVersionHostsTest {
  private static final String LATE = "3.5.36";
  private static final String NEXT = "3.6.17";
  private static final String LAST = "3.7.4";
  private static final int REFUSED = 4;

  @AutoClose private final Laptop laptop = Laptop.withHosts(MinorVersionHostsTest.class, 3);

  /** etcd 3.5.2 does not store durably that a replaced member votes, so one is included. */
  @BeforeAll
  void withAReplacedMember() {
    SavedCluster.ETCD.putInto(laptop);
    laptop.newCards(2);
    laptop.up().expect(0);
    laptop.knowing(LATE, NEXT, LAST);
  }

  @Test
  @Order(1)
  @Tag("variants")
  void refusesWhileAMemberIsOff() {
    TestCluster.of(laptop, 3).loseMember(3);

    Result refused = laptop.up("--etcd", NEXT).expect(REFUSED);

    assertThat(refused.out()).contains("refused: etcd 3.5.2 → ", TestHosts.name(3));
    assertThat(laptop.hosts.shell(1, "grep -c 3.6 /etc/etcd-bootstrap/seed/cluster.yml").out())
        .isEqualTo("0\n");
    laptop.hosts.boot(3);
    laptop.letIn(3);
    laptop.up().expect(0);
  }

  /** Runs the program on the host itself, which makes its own checks. `up` would not even start. */
  @Test
  @Order(2)
  @Tag("variants")
  void theHostItselfRefusesAnUnsafeStep() {
    TestCluster cluster = TestCluster.of(laptop, 3);
    String before = files();
    inSeedOfFirst("s/version: 3.5.2/version: %s/".formatted(NEXT));

    isRefused(
        Phrases.EACH_MEMBER_HAS_TO_RUN
            + " 3.5.32 or a later 3.5 first, but x-k3s-m-1, x-k3s-m-2, x-k3s-m-3");
    isRefused(Phrases.DOES_NOT_CHANGE_MINOR_VERSION, "--unattended");
    cluster.etcdctl(2, "member add late --learner --peer-urls=https://192.168.7.19:2380").expect(0);
    isRefused(Phrases.IS_STILL_JOINING);
    cluster.etcdctl(2, "member remove $(etcdctl member list | sed -n 's/,.*true$//p')").expect(0);
    LossUnderAlarmHostsTest.raise(cluster, "CORRUPT", "0");
    isRefused(Phrases.NOT_POSSIBLE_WHILE_THERE_IS_ALARM);
    cluster.etcdctl(2, "alarm disarm").expect(0);

    inSeedOfFirst("s/version: %s/version: 3.5.2/".formatted(NEXT));
    assertThat(files()).isEqualTo(before);
    assertThat(versions()).containsOnlyKeys("3.5.2");
  }

  private void inSeedOfFirst(String edit) {
    String file = "/etc/etcd-bootstrap/seed/cluster.yml";
    laptop.hosts.shell(1, "sed -i '%s' %s".formatted(edit, file)).expect(0);
  }

  private void isRefused(String why, String... options) {
    String apply = "etcd-bootstrap apply --wait 3 %s 2>&1".formatted(String.join(" ", options));
    assertThat(laptop.hosts.shell(1, apply).expect(REFUSED).out())
        .contains("refused: etcd 3.5.2 → " + NEXT)
        .contains(why);
  }

  /** Lists the files that a start of etcd reads, with their times. */
  private String files() {
    String places = "/etc/etcd /usr/local/bin /usr/local/lib/etcd /var/lib/etcd-bootstrap/marks";
    String list = "find %s -exec stat -c '%%n %%s %%Y' {} + | sort".formatted(places);
    return laptop.hosts.shell(1, list).expect(0).out();
  }

  /** The new version was installed but never started, so the old one may still replace it. */
  @Test
  @Order(3)
  @Tag("variants")
  void revertsAStepThatWasInterruptedBeforeTheRestart() {
    laptop.hosts.shell(1, "ln -sfn v%s /usr/local/lib/etcd/current".formatted(NEXT)).expect(0);

    laptop.up().expect(0);

    String current = laptop.hosts.shell(1, "readlink /usr/local/lib/etcd/current").out();
    assertThat(current).isEqualTo("v3.5.2\n");
    assertThat(versions()).containsOnlyKeys("3.5.2");
  }

  @Test
  @Order(4)
  @Tag("variants")
  void revertsAStepAfterTheFirstMembers() {
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      String said =
          laptop.upCutOff(2, "restart etcd: v%s → v%s".formatted(LATE, NEXT), "--etcd", NEXT);
      System.out.println(said);
      assertThat(said).contains("etcd 3.5.2 → %s → %s".formatted(LATE, NEXT));
      assertThat(versions()).containsKeys(LATE, NEXT);

      laptop.up("--etcd", LATE).expect(0);

      assertThat(versions()).containsOnlyKeys(LATE);
      System.out.println("cut off, and back: " + load.endAndFindAll());
    }
  }

  @Test
  @Order(5)
  @RunsJobs("etcd-version")
  void upgradesToTheNextMinorVersion() {
    Result up = underLoad("--etcd", NEXT);

    assertThat(up.out()).contains("%s → %s".formatted(LATE, NEXT));
    assertThat(versions()).containsOnlyKeys(NEXT);
  }

  @Test
  @Order(6)
  void continuesAnInterruptedDowngrade() {
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      laptop.upCutOff(2, "restart etcd: v%s → v%s".formatted(NEXT, LATE), "--etcd", LATE);
      assertThat(versions()).containsKeys(LATE, NEXT);

      laptop.up("--etcd", LATE).expect(0);

      assertThat(versions()).containsOnlyKeys(LATE);
      System.out.println("back from all, cut off: " + load.endAndFindAll());
    }
  }

  @Test
  @Order(7)
  @Tag("variants")
  void takesTheVersionInBetween() {
    underLoad("--etcd", LAST);
    assertThat(versions()).containsOnlyKeys(LAST);

    Result back = underLoad("--etcd", LATE);

    assertThat(back.out()).contains("etcd %s → %s → %s".formatted(LAST, NEXT, LATE));
    assertThat(versions()).containsOnlyKeys(LATE);
  }

  /** A restore works even if nothing else does, but loses all later writes. */
  @Test
  @Order(8)
  @Tag("variants")
  void restoresTheSnapshotFromBeforeTheStep() {
    TestCluster cluster = TestCluster.of(laptop, 3);
    cluster.etcdctl(1, "put before step").expect(0);
    laptop.up("--etcd", NEXT).expect(0);
    cluster.etcdctl(1, "put since step").expect(0);
    String newest = "ls -t /var/lib/etcd-bootstrap/snapshots/snapshot-*.db | sed 's|.*/||;q'";
    String snapshot = laptop.hosts.shell(1, newest).expect(0).out().strip();

    laptop.onTerminal("k3s", "up", "--etcd", LATE, "--restore", snapshot).expect(0);

    assertThat(versions()).containsOnlyKeys(LATE);
    for (int host : cluster.all()) {
      assertThat(cluster.etcdctlOfOne(host, "get --prefix ''").expect(0).lines())
          .contains("before")
          .doesNotContain("since");
    }
  }

  private Result underLoad(String... arguments) {
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      Result up = laptop.up(arguments).expect(0);
      System.out.printf(
          "%s%nup %s took %.1f s; %s%n",
          up.out(), String.join(" ", arguments), up.seconds(), load.endAndFindAll());
      return up;
    }
  }

  /** Returns the number of members by version. */
  private Map<String, Long> versions() {
    return Stream.of(1, 2, 3)
        .map(host -> laptop.hosts.shell(host, "wget -q -O - http://127.0.0.1:2381/metrics").out())
        .map(page -> page.replaceAll("(?s).*server_version=\"([^\"]*).*", "$1"))
        .collect(Collectors.groupingBy(version -> version, Collectors.counting()));
  }
}
