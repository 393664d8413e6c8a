package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Messages;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the messages that the owner of three hosts gets. The test itself starts the scripts that
 * cron runs every 15 minutes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("up")
@Covers({
  "owner/up/alert/",
  "owner/up/report/",
  "sh/cron/",
  "sh/lib/alert-*",
  "sh/lib/machine-*",
  "sh/ssh/report",
  "sh/ssh/vitals"
})
class AlertHostsTest {
  private static final String FIX = "\nTo fix it, on your own machine: etcd-bootstrap up";

  /**
   * The command that cron runs every 15 minutes. Each member waits long enough for the one before
   * it to have sent its message.
   */
  private static final String EVERY_15_MINUTES =
      "ETCD_ALERT_PAUSE=1 ETCD_ALERT_TURN=8 run-parts /etc/periodic/15min";

  private static final String EVERY_MORNING =
      "rm -f /run/etcd-bootstrap/alert/day; ETCD_ALERT_HOUR=0 " + EVERY_15_MINUTES;

  private static final String ETCDCTL = ". /etc/profile; etcdctl ";
  private static final int FAILED = 1;

  private Laptop laptop;
  private Messages messages;

  @BeforeAll
  void up() throws IOException {
    laptop = Laptop.withHosts(AlertHostsTest.class, 3);
    messages = Messages.to(laptop.hosts);
    laptop.seedWithRelease(3);
    Files.writeString(
        laptop.seed("cluster.yml"),
        "tuning: {quota-backend-bytes: 16M}\n",
        StandardOpenOption.APPEND);
    Files.writeString(laptop.seed("../address"), Messages.url("/topic/") + "\n");
    Result up = laptop.up("--alert-file", "address").expect(0);
    assertThat(up.out())
        .contains(Phrases.FIRST_MESSAGE_WAS_SENT)
        .doesNotContain("--alert", Messages.SECRET);
    assertThat(messages.news())
        .containsExactly("k3s: " + Phrases.MESSAGES_ABOUT_THIS_CLUSTER_COME_HERE);
  }

  @AfterAll
  void down() {
    if (messages != null) {
      messages.close();
    }
    if (laptop != null) {
      laptop.close();
    }
  }

  /**
   * A member is silent in its first quarter after a boot. On a busy machine a member that answers
   * too slowly is reported once, and the quarter after it reports that all is well.
   */
  @BeforeEach
  void startHealthy() {
    messages.answer("200");
    laptop.hosts.bootThoseThatAreOff(1, 2, 3).forEach(laptop::letIn);
    awaitHealthy();
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    messages.news();
    Wait.until(
        "a quarter passes without a message",
        Duration.ofMinutes(3),
        () -> {
          runOnAll(EVERY_15_MINUTES, 1, 2, 3);
          return messages.news().isEmpty();
        });
  }

  private void awaitHealthy() {
    Wait.until(
        "all are healthy",
        Duration.ofMinutes(2),
        () -> laptop.hosts.shell(1, ETCDCTL + "endpoint health").exit() == 0);
  }

  private void boot(Integer... hosts) {
    laptop.hosts.boot(hosts);
    Stream.of(hosts).forEach(laptop::letIn);
  }

  /** Runs a command on several hosts at once, as cron does. */
  private void runOnAll(String what, Integer... on) {
    List<Background<Result>> runs =
        Stream.of(on).map(host -> Background.begin(() -> laptop.hosts.shell(host, what))).toList();
    runs.forEach(run -> run.end().expect(0));
  }

  /**
   * Lets quarters of an hour pass until there is a message. A fault is reported once it was found
   * twice in a row, and on a busy machine members may answer late.
   */
  private List<String> nextNews(Integer... on) {
    List<String> news = new ArrayList<>();
    Wait.until(
        "a message",
        Duration.ofMinutes(3),
        () -> {
          runOnAll(EVERY_15_MINUTES, on);
          return news.addAll(messages.news());
        });
    return news;
  }

  @Test
  @RunsJobs("alert")
  void oneMemberReportsThatAnotherIsDown() {
    TestCluster.of(laptop, 3).loseMember(3);
    assertThat(nextNews(1, 2)).containsExactly("k3s: x-k3s-m-3 " + Phrases.IS_DOWN + FIX);
    boot(3);
    awaitHealthy();
    assertThat(nextNews(1, 2, 3))
        .containsExactly(
            "k3s: " + Phrases.ALL_IS_WELL_AGAIN + "\nno longer: x-k3s-m-3 " + Phrases.IS_DOWN);
  }

  /**
   * The record has a card that has become four times as slow. Test hosts have no disk of their own,
   * so the script is told that it is one of this machine's.
   */
  @Test
  @Tag("variants")
  void aCardThatWearsOutIsShownAndReportedOnce() {
    String days =
        """
        mkdir -p /tmp/disk && cd /tmp/disk
        echo "echo /dev/$(ls /sys/class/block | head -n 1)" >df
        echo "echo synchronized" >adjtimex
        chmod +x df adjtimex
        export PATH=/tmp/disk:$PATH
        /etc/periodic/hourly/etcd-disk
        for day in $(seq 10 60); do
          echo "2026-01-$day $((day < 35 ? 5 : 20)).0 1000 0" >>/var/lib/etcd-bootstrap/disk
        done
        echo 2026-02-28 >/run/etcd-bootstrap/disk/day
        /etc/periodic/hourly/etcd-disk
        """;
    laptop.hosts.shell(2, days).expect(0);
    String warning =
        "the disk of x-k3s-m-2 takes 4 times as long to write as in January 2026: replace it soon";
    assertThat(laptop.run("status").expect(0).err()).contains("warning: " + warning);
    assertThat(nextNews(1, 2, 3))
        .containsExactly(
            "k3s: " + warning + FIX.replaceFirst("up$", "host replace-card x-k3s-m-2"));

    String forget =
        "rm /var/lib/etcd-bootstrap/disk; " + ETCDCTL + "del --prefix /etcd-bootstrap/disk/";
    laptop.hosts.shell(2, forget).expect(0);
  }

  /** The address is typed on the terminal, because options are visible in the list of processes. */
  @Test
  @Tag("variants")
  void asksForANewAddressOnATerminal() {
    String address = Messages.url("/another/").replace(Messages.SECRET, "typed");
    assertThat(laptop.onTerminal(address, "up", "--alert").expect(0).out())
        .contains(Phrases.WHERE_SHOULD_MESSAGES_GO + "?", Phrases.FIRST_MESSAGE_WAS_SENT);
    assertThat(messages.news())
        .containsExactly("k3s: " + Phrases.MESSAGES_ABOUT_THIS_CLUSTER_COME_HERE);
  }

  @Test
  @Tag("variants")
  void reportsNothingAfterAllWereOff() {
    laptop.hosts.powerCut(1, 2, 3);
    boot(2);
    runOnAll(EVERY_15_MINUTES, 2);
    boot(1, 3);
    awaitHealthy();
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news()).isEmpty();
  }

  @Test
  @Tag("variants")
  void theLastMemberReportsALostMajority() {
    laptop.hosts.powerCut(2, 3);
    assertThat(nextNews(1))
        .containsExactly(
            "k3s: "
                + Phrases.NO_QUORUM_IS_REACHABLE
                + ": "
                + Phrases.NOTHING_CAN_BE_WRITTEN_TO_CLUSTER
                + "\nx-k3s-m-2 "
                + Phrases.IS_DOWN
                + "\nx-k3s-m-3 "
                + Phrases.IS_DOWN
                + FIX);
    boot(2, 3);
    awaitHealthy();
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news())
        .singleElement()
        .asString()
        .startsWith(
            "k3s: " + Phrases.ALL_IS_WELL_AGAIN + "\nno longer: " + Phrases.NO_QUORUM_IS_REACHABLE);
  }

  @Test
  @Tag("variants")
  void reportsAFullDatabase() {
    String fill =
        """
        . /etc/profile
        head -c 999999 /dev/zero | tr '\\0' x >/tmp/value
        for i in $(seq 30); do etcdctl put key </tmp/value >/dev/null 2>&1 || exit 0; done
        exit 1
        """;
    laptop.hosts.shell(1, fill).expect(0);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news())
        .containsExactly(
            "k3s: "
                + Phrases.DATABASE_IS_FULL
                + ": "
                + Phrases.NOTHING_CAN_BE_WRITTEN_TO_CLUSTER
                + FIX.replaceFirst("To [^,]*", Phrases.TO_SEE_WHAT_TO_DO)
                    .replaceFirst("up$", "status"));
    String free =
        """
        . /etc/profile
        revision=$(etcdctl get key -w fields | sed -n 's/^"Revision" : //p')
        etcdctl compact --physical "$revision" && etcdctl defrag && etcdctl alarm disarm
        """;
    laptop.hosts.shell(1, free).expect(0);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news())
        .singleElement()
        .asString()
        .startsWith("k3s: " + Phrases.ALL_IS_WELL_AGAIN);
  }

  @Test
  void reportsTheResultOfVerifyInTheMorning() {
    String flipBit =
        "cd /usr/local/lib/etcd/current; printf x | dd of=etcdutl bs=1 seek=9000000 conv=notrunc; touch -r SHA256SUMS etcdutl";
    laptop.hosts.shell(2, flipBit).expect(0);
    runOnAll(EVERY_MORNING, 1, 2, 3);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news())
        .singleElement()
        .asString()
        .contains("x-k3s-m-2", "/usr/local/lib/etcd/");
    laptop.up().expect(0);
    runOnAll(EVERY_15_MINUTES, 1, 2, 3);
    assertThat(messages.news())
        .singleElement()
        .asString()
        .startsWith("k3s: " + Phrases.ALL_IS_WELL_AGAIN);
  }

  /** Only root can read the address, even after a failure. */
  @Test
  void sendsTheMessageAgainIfTheServerFails() {
    TestCluster.of(laptop, 3).loseMember(3);
    messages.answer("500");
    runOnAll(EVERY_15_MINUTES, 1, 2);
    Result verified = laptop.hosts.shell(1, "etcd-bootstrap verify; etcd-bootstrap verify --json");
    assertThat(verified.expect(FAILED).out())
        .contains("alerts: " + Phrases.LAST_MESSAGE_COULD_NOT_BE_SENT + " 500");
    messages.answer("hang");
    runOnAll(EVERY_15_MINUTES, 1);
    messages.answer("200");
    assertThat(messages.news()).as("messages that the server did not answer").isEmpty();
    runOnAll(EVERY_15_MINUTES, 1, 2);
    assertThat(messages.news()).containsExactly("k3s: x-k3s-m-3 " + Phrases.IS_DOWN + FIX);

    assertThat(messages.processes()).isNotEmpty().noneMatch(l -> l.contains(Messages.SECRET));
    assertThat(verified.out() + verified.err()).doesNotContain(Messages.SECRET);
    String readable =
        "find / -xdev -type f -perm -004 -size -9000k ! -path '/opt/*' -exec grep -l %s {} +; find"
            + " /run /tmp /dev/shm -type f -perm -004 -exec grep -l %<s {} +; true";
    assertThat(laptop.hosts.shell(1, readable.formatted(Messages.SECRET)).expect(0).out())
        .isEmpty();
    assertThat(laptop.hosts.shell(1, "grep -rl " + Messages.SECRET + " /var/log").out()).isEmpty();
  }

  /** The files that etcd itself writes do not count. */
  @Test
  @Tag("variants")
  void writesNothingToTheCardWithoutNews() {
    String timed = "time -p sh -c '%s' 2>&1";
    Result morning = laptop.hosts.shell(1, timed.formatted(EVERY_MORNING)).expect(0);
    DiskSnapshot before = DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1));
    String day = "for i in $(seq 96); do %s; done".formatted(EVERY_15_MINUTES);
    Result quarters =
        laptop.hosts.exec(1, Duration.ofMinutes(20), "sh", "-c", timed.formatted(day)).expect(0);
    assertThat(DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1)).changesSince(before))
        .isEmpty();
    assertThat(messages.news()).isEmpty();
    System.out.printf(
        "96 quarters of an hour, in seconds:%n%swith `verify`, once a day:%n%s",
        quarters.out(), morning.out());
  }
}
