package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Terminal;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.Golden;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Draws the screens of `status` for made-up answers. Each has to fit 80 columns and 24 rows. */
class StatusScreensTest {
  private final Map<String, PiReading> readings = new HashMap<>();
  private final List<MemberStatus> members = new ArrayList<>();
  private final List<K3sNode> nodes = new ArrayList<>();
  private final Map<String, Instant> heard = new HashMap<>();
  private FakeWorld world;

  private void cluster(int size, int agents) {
    world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(size), 1));
    for (int number = 1; number <= size; number++) {
      String name = "x-k3s-m-" + number;
      ListedMember member =
          ExampleCluster.listed(
              new EtcdId(number), name, "https://192.168.7.1%d:2380".formatted(number), true);
      members.add(
          StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, member)
              .version("3.6.17")
              .contact(number == 1 ? Contact.LEADER : Contact.FOLLOWER)
              .build());
      addPi(name);
    }
    IntStream.rangeClosed(1, agents).forEach(number -> addPi("x-k3s-a-" + number));
  }

  private void addPi(String name) {
    nodes.add(new K3sNode(name, "", K3sVersion.read("v1.34.3+k3s1"), List.of(), true));
    answer(name);
  }

  private void answer(String name, String... more) {
    long now = world.clock.now().getEpochSecond();
    Stream<String> usual =
        Stream.of(
            "cpu 7",
            "uptime 1100000",
            "booted " + (now - 1_100_000),
            "celsius 52",
            "memory 100",
            "available 59",
            "free 21000000",
            "voltage measured",
            "backups listed",
            "backup " + (now - 11_000));
    readings.put(
        name, PiReading.of(new Vitals(name, Stream.concat(usual, Stream.of(more)).toList())));
  }

  private void die(int number) {
    members.set(
        number - 1,
        StatusBuilder.like(members.get(number - 1)).silent(Contact.NO_ANSWER, "no answer").build());
    readings.put("x-k3s-m-" + number, PiReading.SILENT);
  }

  private Overview overview(boolean hasRecords) {
    Instant now = world.clock.now();
    VolumeStatus.Row photos =
        new VolumeStatus.Row(
            "home/photos",
            "x-k3s-m-3",
            Optional.of(now.minusSeconds(33_000)),
            List.of("x-k3s-m-1"),
            "");
    ClusterRecords records =
        new ClusterRecords(
            nodes,
            heard,
            List.of(),
            List.of(
                SystemNote.of("x-k3s-m-1")
                    .updatedOn(LocalDate.ofInstant(now, ZoneOffset.UTC).minusDays(9))),
            new VolumeStatus(List.of(photos), List.of(), 0, now));
    Session session =
        new Session(
            world.world(new Console(false)),
            world.config,
            ExampleCluster.SERVICE_FILES,
            RunOptions.NONE);
    return new StatusReader(
            session, PiProbe.NONE, () -> List.of("spare-1"), new OwnersCommands("", false))
        .overview(
            MemberStates.of(members), Optional.of(records).filter(any -> hasRecords), readings);
  }

  private static void check(String name, Overview overview) {
    List<String> rows =
        new OverviewScreen(overview, false)
            .lines().stream().flatMap(line -> Terminal.USUAL.split(line).stream()).toList();
    assertThat(rows).hasSizeLessThan(Terminal.USUAL.rows());
    Golden.check("status/" + name + ".txt", String.join("\n", rows) + "\n");
    assertThat(new OverviewScreen(overview, true).text().replaceAll("\u001b\\[\\d+m", ""))
        .as("colours change nothing else")
        .isEqualTo(new OverviewScreen(overview, false).text());
  }

  @Test
  void allIsWell() {
    cluster(3, 0);

    check("all-well", overview(true));
  }

  @Test
  void aDeadCard() {
    cluster(3, 0);
    die(3);

    check("dead-card", overview(true));
  }

  @Test
  void underVoltage() {
    cluster(3, 0);
    answer(
        "x-k3s-m-2",
        "power the power supply of x-k3s-m-2 is too weak, which ruins cards: use the official one, or unplug USB devices");

    check("under-voltage", overview(true));
  }

  @Test
  void noMajority() {
    cluster(3, 0);
    die(2);
    die(3);
    members.set(0, StatusBuilder.like(members.get(0)).contact(Contact.NO_LEADER).build());

    check("no-majority", overview(false));
  }

  @Test
  void sevenMembersAndFiveAgents() {
    cluster(7, 5);

    check("twelve", overview(true));
  }

  @Test
  void withoutSshTheVerdictComesFromEtcd() {
    cluster(3, 1);
    for (PiReading none : List.of(PiReading.NOT_ASKED, PiReading.SILENT)) {
      readings.replaceAll((name, reading) -> none);

      assertThat(new OverviewScreen(overview(true), false).text())
          .startsWith(Phrases.ALL_IS_WELL)
          .contains("x-k3s-a-1  -         ready v1.34.3  not asked\n", "backup       not asked\n");
    }
  }

  @Test
  void whatIsNotKnownIsNeverGood() {
    cluster(3, 1);
    assertThat(overview(false).verdict())
        .isEqualTo("Unknown: etcd gave no answer about K3s and its volumes.");

    heard.put("x-k3s-m-2", world.clock.now().minusSeconds(600));
    assertThat(overview(true).verdict())
        .isEqualTo("Unknown: K3s has not heard of x-k3s-m-2 for minutes.");

    readings.put("x-k3s-a-1", PiReading.SILENT);
    assertThat(overview(true).verdict())
        .isEqualTo("Failure: no answer from the agent x-k3s-a-1 (and 1 more).");

    answer("x-k3s-a-1", "stopped k3s-agent");
    assertThat(overview(true).verdict()).startsWith("Failure: K3s is down on x-k3s-a-1");
  }

  @Test
  void backupsThatAreLateAreAProblem() {
    cluster(3, 0);
    world.clock.sleep(Duration.ofDays(2));
    readings.put(
        "x-k3s-m-2",
        PiReading.of(
            new Vitals(
                "x-k3s-m-2",
                List.of(
                    "booted 1000",
                    "uptime 200000",
                    "backups listed",
                    "backup 1000",
                    "backup 900000"))));

    assertThat(overview(true).verdict())
        .isEqualTo("Warning: the last two backups of x-k3s-m-2 are missing.");
  }
}
