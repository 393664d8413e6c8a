package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.AlertedCluster.DAY;
import static io.github.etcdbootstrap.scripts.AlertedCluster.QUARTER;
import static io.github.etcdbootstrap.scripts.AlertedCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the script that cron runs every 15 minutes: which messages it sends, how often, and from
 * which member.
 */
@Timeout(120)
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class AlertScriptTest {
  private static final String LOG = "var/log/etcd-bootstrap.log";
  private static final String UNSENT = "run/etcd-bootstrap/alert/unsent";
  private static final String FIX = "\nTo fix it, on the member: etcd-bootstrap";
  private static final String ASK = "\nTo see what to do, on the member: etcd-bootstrap status";

  @TempDir private Path root;
  private AlertedCluster cluster;

  /** Starts with the run after a boot, which checks nothing. */
  @BeforeEach
  void aCluster() throws Exception {
    cluster = new AlertedCluster(root);
    cluster.setAddress(cluster.server.url("/" + SECRET));
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).isEmpty();
  }

  @AfterEach
  void ends() {
    cluster.close();
  }

  @Test
  void reportsAMemberThatIsDownOnceThenDailyAndWhenItIsBack() throws Exception {
    cluster.setUp(3, false);
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).containsExactly("k3s: x-k3s-m-3 is down" + FIX);
    cluster.runAll(1, 2);
    cluster.now += DAY - 2 * QUARTER;
    assertThat(cluster.messages()).isEmpty();
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).containsExactly("k3s: still: x-k3s-m-3 is down" + FIX);

    cluster.setUp(3, true);
    cluster.reboot(3);
    cluster.runAll(3, 2, 1);
    cluster.runAll(3, 2, 1);
    assertThat(cluster.messages())
        .containsExactly("k3s: all is well again\nno longer: x-k3s-m-3 is down");
  }

  @Test
  void reportsAWeakPowerSupply() throws Exception {
    cluster.sender.command("dmesg", "cat \"$ETCD_ALERT_ROOT/kernel\"");
    cluster.put(2, "kernel", "[  31.1] hwmon hwmon1: Undervoltage detected!\n".repeat(3));
    cluster.put(2, "proc/uptime", "40.0 1.0\n");

    cluster.runAll(2, 1, 3);

    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: the power supply of x-k3s-m-2 is too weak, which ruins cards: use the");
  }

  @Test
  void namesAMemberThatIsDownBeforeOtherProblems() throws Exception {
    cluster.sender.command("dmesg", "cat \"$ETCD_ALERT_ROOT/kernel\"");
    cluster.put(1, "kernel", "[  31.1] hwmon hwmon1: Undervoltage detected!\n".repeat(3));
    cluster.put(1, "proc/uptime", "40.0 1.0\n");
    cluster.setUp(3, false);

    cluster.runAll(1, 2);

    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: x-k3s-m-3 is down\nthe power supply of x-k3s-m-1");
  }

  @Test
  void reportsAServiceThatStaysDownButNotOneThatRestarts() throws Exception {
    // This owner has another cron, whose crontab is not checked.
    Path started = Files.createDirectories(cluster.of(2).resolve("run/openrc/started"));
    Files.createSymbolicLink(started.resolve("cronie"), Path.of("x"));
    cluster.put(2, "etc/init.d/volume-store", "x");
    cluster.sender.command("sleep", "rm -f " + cluster.of(2).resolve("etc/init.d/volume-store"));
    cluster.runAll(2, 1, 3);
    assertThat(cluster.messages()).isEmpty();

    cluster.sender.command("sleep", "");
    cluster.put(2, "etc/init.d/volume-store", "x");
    cluster.runAll(2, 1, 3);
    assertThat(cluster.messages())
        .containsExactly("k3s: volume-store does not run on x-k3s-m-2" + ASK);
  }

  @Test
  void reportsAnEtcdThatKeepsExiting() throws Exception {
    Path started = Files.createDirectories(cluster.of(2).resolve("run/openrc/started"));
    Files.createSymbolicLink(started.resolve("cronie"), Path.of("x"));
    Files.createSymbolicLink(started.resolve("etcd"), Path.of("x"));
    cluster.put(2, "etc/init.d/etcd", "x");
    cluster.put(2, "proc/77/status", "State:\tS\n");
    cluster.put(2, "run/openrc/options/etcd/child_pid", "77");
    cluster.put(2, "run/openrc/options/etcd/start_count", "9");
    Files.setLastModifiedTime(
        cluster.of(2).resolve("run/openrc/options/etcd/child_pid"),
        FileTime.from(Instant.ofEpochSecond(cluster.now)));

    cluster.runAll(2);

    assertThat(cluster.messages()).containsExactly("k3s: etcd does not stay up on x-k3s-m-2" + ASK);
  }

  /** Replacing a card may take some weeks. */
  @Test
  void tellsOnceOfACardThatWearsOut() throws Exception {
    String warning = "the card of x-k3s-m-2 has had errors since 2027-01-16: replace it soon";
    cluster.warnOfDisk(warning + "\n");
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).containsExactly("k3s: " + warning);
    for (int day = 0; day < 3; day++) {
      cluster.runAll(1, 2, 3);
      cluster.now += DAY;
    }
    assertThat(cluster.messages()).isEmpty();

    cluster.setUp(3, false);
    cluster.runAll(1, 2);
    assertThat(cluster.messages())
        .containsExactly("k3s: x-k3s-m-3 is down\nstill: " + warning + FIX);
    cluster.warnOfDisk("");
    cluster.runAll(1, 2);
    assertThat(cluster.messages())
        .containsExactly("k3s: still: x-k3s-m-3 is down\nno longer: " + warning + FIX);
  }

  @Test
  void reportsNothingAfterAllWereOff() throws Exception {
    cluster.setUp(1, false);
    cluster.setUp(2, false);
    cluster.setUp(3, false);
    cluster.now += DAY;
    cluster.reboot(1, 2, 3);
    cluster.setUp(2, true);
    cluster.runAll(2);
    cluster.setUp(1, true);
    cluster.setUp(3, true);
    cluster.runAll(1, 2, 3);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).isEmpty();
  }

  /**
   * The cluster stores which messages were sent, so a member that has just booted knows them too.
   */
  @Test
  void repeatsNothingAfterABoot() throws Exception {
    cluster.setUp(3, false);
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).hasSize(1);
    cluster.reboot(1, 2);
    cluster.runAll(1, 2);
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).isEmpty();
  }

  @Test
  void reportsAMemberThatTheOthersCannotReach() throws Exception {
    cluster.cutOff(2);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages())
        .containsExactly("k3s: x-k3s-m-2 does not reach the other members" + ASK);
  }

  @Test
  void ignoresAShortFailure() throws Exception {
    cluster.setUp(3, false);
    cluster.sender.command("sleep", "touch " + root.resolve("up/3"));
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).isEmpty();
  }

  @Test
  void theLastMemberReportsALostMajority() throws Exception {
    cluster.setUp(2, false);
    cluster.setUp(3, false);
    cluster.runAll(1);
    assertThat(cluster.messages())
        .containsExactly(
            "k3s: no quorum is reachable: nothing can be written to the cluster\n"
                + "x-k3s-m-2 is down\nx-k3s-m-3 is down"
                + FIX);
    cluster.reboot(1);
    cluster.runAll(1);
    cluster.runAll(1);
    assertThat(cluster.messages()).isEmpty();
    cluster.setUp(2, true);
    cluster.runAll(1, 2);
    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: still: x-k3s-m-3 is down\nno longer: no quorum is reachable");
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).isEmpty();
  }

  /** A full cluster cannot store that the message was sent, so only the first member sends it. */
  @Test
  void reportsAFullDatabaseOnce() throws Exception {
    cluster.alarm("memberID:9 alarm:NOSPACE ");
    cluster.runAll(3, 2, 1);
    cluster.runAll(3, 2, 1);
    assertThat(cluster.messages())
        .containsExactly(
            "k3s: "
                + Phrases.DATABASE_IS_FULL
                + ": "
                + Phrases.NOTHING_CAN_BE_WRITTEN_TO_CLUSTER
                + ASK);
    cluster.alarm("");
    cluster.runAll(3, 2, 1);
    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: " + Phrases.ALL_IS_WELL_AGAIN);
  }

  @Test
  void reportsTheDailyResultOfVerifyByAnOlderJar() throws Exception {
    cluster.hourToVerify = "";
    cluster.runAll(2);
    cluster.put(2, "status", "echo 'error: status has no option --unattended' >&2; exit 2");
    cluster.put(2, "verify", "echo client.pem expires soon");
    cluster.runAll(1, 2, 3);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).as("later on the same day").isEmpty();
    cluster.now += DAY - 6 * 3600;
    cluster.runAll(1, 2, 3);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages()).as("too early in the morning").isEmpty();
    cluster.now += 6 * 3600;
    cluster.runAll(3, 2, 1);
    cluster.runAll(3, 2, 1);
    assertThat(cluster.messages()).containsExactly("k3s: x-k3s-m-2: client.pem expires soon" + ASK);

    cluster.now += DAY / 2;
    cluster.reboot(1, 2, 3);
    cluster.runAll(3, 2, 1);
    cluster.runAll(3, 2, 1);
    assertThat(cluster.messages()).as("a boot at night does not solve the problem").isEmpty();
  }

  /** Discord accepts 2,000 characters. */
  @Test
  void shortensALongMessage() throws Exception {
    String line = "a certificate with a long name: expires soon, number ";
    String lines =
        IntStream.range(0, 60).mapToObj(i -> line + (100 + i) + "\n").collect(Collectors.joining());
    Files.delete(cluster.of(2).resolve(AlertedCluster.JAR));
    cluster.put(2, "var/lib/etcd-bootstrap/verified", lines);
    cluster.runAll(2);
    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: " + line + "100\n" + line + "101\n")
        .endsWith("\nand 48 more" + ASK);
    Files.delete(cluster.of(2).resolve("var/lib/etcd-bootstrap/verified"));
    cluster.runAll(2);
    assertThat(cluster.messages())
        .singleElement()
        .asString()
        .startsWith("k3s: all is well again\nno longer: " + line + "100\n")
        .hasSizeLessThan(1000);
  }

  /** The remaining members no longer list it. */
  @Test
  void aMemberThatHasLeftSendsNothing() throws Exception {
    Files.delete(cluster.of(3).resolve("etc/runlevels/default/etcd"));
    cluster.setUp(3, false);
    cluster.runAll(3);
    assertThat(cluster.messages()).isEmpty();
  }

  @Test
  void reportsAReadOnlyCard() throws Exception {
    cluster.put(2, "proc/mounts", "/dev/mmcblk0p2 / ext4 ro,relatime 0 0\n");
    cluster.sender.command("df", "printf 'Filesystem\\n/dev/mmcblk0p2 9 9 900000 9%% /\\n'");
    cluster.runAll(1, 2, 3);
    assertThat(cluster.messages())
        .containsExactly(
            "k3s: x-k3s-m-2: the disk of / has become read-only: it is failing, so replace it"
                + ASK);
  }

  /** The failure is logged once, without the address, which is a secret. */
  @Test
  void sendsTheMessageLaterIfTheServerFails() throws Exception {
    cluster.server.answer = 500;
    cluster.setUp(3, false);
    cluster.runAll(1, 2);
    cluster.runAll(1, 2);
    assertThat(cluster.server.requests).hasSize(4);
    assertThat(cluster.text(1, UNSENT)).isEqualTo("the server answers 500\n");
    assertThat(cluster.text(1, LOG).lines()).hasSize(1);
    assertThat(cluster.text(1, LOG)).doesNotContain(SECRET);
    assertThat(cluster.server.processes).isNotEmpty().noneMatch(line -> line.contains(SECRET));
    cluster.messages();

    cluster.server.answer = 204;
    cluster.runAll(1, 2);
    assertThat(cluster.messages()).hasSize(1);
    assertThat(cluster.of(1).resolve(UNSENT)).doesNotExist();
    assertThat(cluster.of(1).resolve("run/etcd-bootstrap/alert/sent")).exists();
  }

  @Test
  void tellsAHeartbeatServiceEachTime() throws Exception {
    cluster.setAddress(cluster.server.url("/ping/" + SECRET + "?x=1"));
    cluster.runAll(1, 2, 3);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.server.requests)
        .hasSize(2)
        .allMatch(message -> message.startsWith("POST /ping/" + SECRET + "?x=1 "));
    cluster.server.requests.clear();
    cluster.setUp(1, false);
    cluster.runAll(2, 3);
    cluster.runAll(2, 3);
    assertThat(cluster.server.requests)
        .singleElement()
        .asString()
        .startsWith("POST /ping/" + SECRET + "/fail?x=1 ");
    cluster.server.requests.clear();
    cluster.setUp(1, true);
    cluster.runAll(1, 2, 3);
    assertThat(cluster.server.requests)
        .singleElement()
        .asString()
        .contains(SECRET + "?x=1 ", "well again");
  }

  @Test
  void writesNothingToTheClusterWithoutNews() throws Exception {
    cluster.runAll(1, 2, 3);
    assertThat(root.resolve("written")).doesNotExist();
    cluster.setUp(3, false);
    cluster.runAll(1, 2);
    assertThat(root.resolve("written")).exists();
  }
}
