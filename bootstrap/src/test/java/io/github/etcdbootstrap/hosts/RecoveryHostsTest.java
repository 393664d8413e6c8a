package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.Loss;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two of three cards are lost for good, and the command that the last host prints restores the
 * cluster.
 */
@Order(1)
@Covers({
  "member/change/Snapshots",
  "member/command/",
  "member/facts/",
  "member/membership/",
  "member/plan/ClusterRestore",
  "member/plan/SavedSnapshot",
  "member/wiring/",
  "sh/cron/etcd-snapshot"
})
class RecoveryHostsTest extends Loss {
  private static final int SURVIVOR = 1;
  private static final int FAILED = 1;

  RecoveryHostsTest() {
    super(FIRST, 3);
  }

  @Test
  @Tag("refusals")
  void thePrintedCommandRestoresTheCluster() {
    cluster.etcdctl(2, "put before \"the loss\"").expect(0);
    String lostCluster = members().clusterId();
    cluster.hosts.newCard(2, 3);

    // To the survivor, a Pi with a new card looks like a firewall that rejects the port.
    assertThat(cluster.run(SURVIVOR, TestCluster.IMPATIENT).expect(FAILED).advice())
        .anyMatch(step -> step.contains(TestCluster.JAR + " on x-k3s-m-2"));
    Result newCard = cluster.run(2, TestCluster.IMPATIENT).expect(REFUSED);
    cluster.run(SURVIVOR, "status").expect(FAILED);

    // K3s also repeats its watch from the last revision that it has seen, which the restored data
    // does not have yet.
    String watch = "timeout 300 etcdctl watch --rev=100000 before >>/tmp/heard 2>&1";
    String watching = "until grep -s compacted /tmp/heard; do " + watch + "; sleep 1; done";
    cluster
        .hosts
        .shell(SURVIVOR, ". /etc/profile; (" + watching + ") </dev/null >/dev/null 2>&1 &")
        .expect(0);

    String[] restore =
        (printed(newCard, "  java -jar " + TestCluster.JAR + " restore ") + " --yes").split(" ");
    Result restored = cluster.run(SURVIVOR, restore).expect(0);
    System.out.println(restored.out());

    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
    }
    assertThat(members().clusterId()).isNotEqualTo(lostCluster);
    assertThat(members().idsByName()).hasSize(3);
    isWhole(cluster.all());
    Agreement.isReachedIn(cluster);
    assertThat(cluster.hosts.shell(SURVIVOR, "cat /tmp/heard").out())
        .as("a client that missed events is told to read everything again")
        .contains("required revision has been compacted");
    for (int host : cluster.all()) {
      assertThat(cluster.readFrom(host, "before")).isEqualTo("the loss");
    }
    isKeptAside(SURVIVOR, "snap/db");
  }

  /**
   * Both other hosts are switched on again with their old cards. They have a majority of the old
   * cluster, and their seeds do not know of the restore.
   */
  @Test
  @Tag("refusals")
  void reportsTheOldClusterIfItComesBack() {
    cluster.etcdctl(2, "put before \"the loss\"").expect(0);
    cluster.onEach("cp -a /media/usb /root/seed", cluster.all());
    Stream.of(cluster.all()).forEach(cluster.hosts::unplug);
    cluster.hosts.powerCut(2, 3);
    ownSeed(SURVIVOR, "restore --lost x-k3s-m-2 --lost x-k3s-m-3 --yes").expect(0);
    int written = write(SURVIVOR, "later");
    cluster.hosts.boot(2, 3);
    Wait.until(
        "the old majority",
        Duration.ofMinutes(2),
        () -> cluster.etcdctlOfOne(2, "endpoint health").exit() == 0);
    int lacking = write(2, "old");

    Set<List<String>> allRemedies = new HashSet<>();
    for (int host : new Integer[] {2, SURVIVOR, 3}) {
      allRemedies.add(remedies(ownSeed(host, "apply").expect(REFUSED).err()));
      allRemedies.add(remedies(ownSeed(host, "verify").expect(REFUSED).out()));
      Result status = ownSeed(host, "status").expect(FAILED);
      allRemedies.add(remedies(status.err()));
      assertThat(status.err()).contains(Phrases.CHANGES_THAT_LATER_ONE_LACKS);
    }
    String rejoin = ": java -jar " + TestCluster.JAR + " apply --rejoin";
    assertThat(allRemedies)
        .containsExactly(List.of("on x-k3s-m-2" + rejoin, "on x-k3s-m-3" + rejoin));
    assertThat(lacking).isPositive();

    ownSeed(2, "apply --rejoin").expect(0);
    ownSeed(3, "apply --rejoin").expect(0);
    for (int host : cluster.all()) {
      assertThat(ownSeed(host, "apply").expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      assertThat(cluster.readFrom(host, "before")).isEqualTo("the loss");
      assertThat(cluster.etcdctlOfOne(host, "get --prefix --keys-only later").out().lines())
          .filteredOn(line -> line.startsWith("later"))
          .hasSize(written);
    }
    isKeptAside(3, "snap/db");
    Stream.of(cluster.all()).forEach(h -> cluster.hosts.plug(h, cluster.seed.stick()));
  }

  /**
   * The first backup is a compressed copy. The second one is the data that the first restore has
   * moved aside.
   */
  @Test
  @Tag("variants")
  void restoresCompressedAndReplacedData() {
    cluster.etcdctl(1, "put before \"the backup\"").expect(0);
    String saved = cluster.run(SURVIVOR, "snapshot", "save").expect(0).out().split(" ")[0];
    cluster.etcdctl(1, "put before afterwards").expect(0);
    cluster.hosts.newCard(2, 3);
    byHand(SURVIVOR, STOP + "gzip -c " + saved + " >/root/copy.gz\n");

    Result compressed = restore("/root/copy.gz").expect(FAILED);
    byHand(SURVIVOR, compressed.advice().get(0).replaceFirst("^unpack it first: ", ""));
    assertThat(restore("/root/copy").expect(0).out())
        .contains("/root/copy, " + Phrases.OF_UNKNOWN_TIME + ": ");
    assertThat(cluster.readFrom(SURVIVOR, "before")).isEqualTo("the backup");

    byHand(SURVIVOR, STOP);
    String replaced = "ls " + DATA + "/aside/member-*/snap/db";
    assertThat(restore(cluster.hosts.shell(SURVIVOR, replaced).out().strip()).expect(0).out())
        .contains(Phrases.IT_HAS_NO_CHECKSUM);
    assertThat(cluster.readFrom(SURVIVOR, "before")).isEqualTo("afterwards");

    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
    }
    isWhole(cluster.all());
  }

  /**
   * Only the stick is left, with the seed and a backup. The old cluster was full and required a
   * login, and K3s must still be able to write to the restored one.
   */
  @Test
  @Tag("variants")
  void restoresABackupOnNewCards() {
    cluster.etcdctl(1, "put before \"the loss\"").expect(0);
    String id = members().idsByName().get(TestHosts.name(3));
    String number = Long.toUnsignedString(Long.parseUnsignedLong(id, 16));
    LossUnderAlarmHostsTest.raise(cluster, "NOSPACE", number);
    cluster.etcdctl(1, "user add root:pw").expect(0);
    cluster.etcdctl(1, "user grant-role root root").expect(0);
    cluster.etcdctl(1, "auth enable").expect(0);
    cluster.etcdctlOfOne(1, "--user root:pw snapshot save /media/usb/backup.db").expect(0);
    cluster.hosts.newCard(cluster.all());

    assertThat(restore("/media/usb/backup.db").expect(0).out())
        .contains(Phrases.AUTHENTICATION_WILL_BE_OFF);
    cluster.etcdctl(SURVIVOR, "put after \"the restore\"").expect(0);
    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
      assertThat(cluster.readFrom(host, "before")).isEqualTo("the loss");
    }
    isWhole(cluster.all());
  }

  private Result restore(String file) {
    String command = "restore " + file + " --lost x-k3s-m-2 --lost x-k3s-m-3 --yes";
    return cluster.run(SURVIVOR, command.split(" "));
  }

  private Result ownSeed(int host, String command) {
    return cluster.run(host, (command + " --seed /root/seed").split(" "));
  }

  /** Writes keys to the member on this host, and returns the number of acknowledged writes. */
  private int write(int host, String prefix) {
    String puts =
        ". /etc/profile; export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379; for i in $(seq 40); do"
            + " etcdctl put %s$i x; done | grep -c OK".formatted(prefix);
    return Integer.parseInt(cluster.hosts.shell(host, puts).expect(0).out().strip());
  }

  private static List<String> remedies(String output) {
    assertThat(output).contains(Phrases.TWO_CLUSTERS_RUN_AT_SAME_TIME);
    String begin = "  do: ";
    return output
        .lines()
        .filter(line -> line.startsWith(begin))
        .map(line -> line.substring(begin.length()))
        .toList();
  }

  /** Returns a printed command without the name of the program. */
  private static String printed(Result run, String begin) {
    return run.err()
        .lines()
        .filter(line -> line.contains(begin))
        .findFirst()
        .orElseThrow()
        .strip()
        .replaceFirst("^java -jar \\S+ ", "");
  }
}
