package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.core.text.Terminal;
import io.github.etcdbootstrap.member.plan.Golden;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Draws the screens of `status` for made-up answers. Each has to fit 80 columns and 24 rows. */
class StatusScreensTest {
  private static void check(String name, Overview overview) {
    // The note about etcd's version has its own test.
    Overview shown =
        new Overview(
            overview.summary(),
            overview.blindSpot(),
            overview.pis(),
            overview.facts(),
            overview.findings().stream()
                .filter(one -> !Spelled.text(one.remedy()).contains("--etcd"))
                .toList());
    List<String> rows =
        new OverviewScreen(shown, false, RemedyPrinter.PLAIN)
            .lines().stream().flatMap(line -> Terminal.USUAL.split(line).stream()).toList();
    assertThat(rows).hasSizeLessThan(Terminal.USUAL.rows());
    Golden.check("status/" + name + ".txt", String.join("\n", rows) + "\n");
    assertThat(
            new OverviewScreen(overview, true, RemedyPrinter.PLAIN)
                .text()
                .replaceAll("\u001b\\[\\d+m", ""))
        .as("colours change nothing else")
        .isEqualTo(new OverviewScreen(overview, false, RemedyPrinter.PLAIN).text());
  }

  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);

  @Test
  void allIsWell() {
    check("all-well", cluster.overview());
  }

  @Test
  void aDeadCard() {
    cluster.switchOff(3);
    check("dead-card", cluster.overview());
  }

  @Test
  void underVoltage() {
    cluster.answer(
        "x-k3s-m-2",
        "power the power supply of x-k3s-m-2 is too weak, which ruins cards\tuse the official one, or unplug USB devices");
    check("under-voltage", cluster.overview());
  }

  @Test
  void noMajority() {
    cluster.switchOff(2);
    cluster.switchOff(3);
    cluster.members.set(
        0, StatusBuilder.like(cluster.members.get(0)).contact(Contact.NO_LEADER).build());
    check("no-majority", cluster.overview());
  }

  @Test
  void sevenMembersAndFiveAgents() {
    check("twelve", new MadeUpCluster(7, 5).overview());
  }

  @Test
  void noPiAnswers() {
    Stream.of(1, 2, 3).forEach(cluster::switchOff);
    Problem why = new Problem("root@192.168.7.11 cannot be reached: Network is unreachable", "");
    cluster.readings.put(
        "x-k3s-m-1",
        PiReading.without(PiReading.Contact.SILENT, why).withSshReason("Network is unreachable"));
    check("no-pi-answers", cluster.overview());
  }

  @Test
  void withoutSsh() {
    cluster.readings.replaceAll((name, reading) -> PiReading.SILENT);
    check("without-ssh", cluster.overview());
  }
}
