package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the script `etcd-alert` passes on the findings of `status`. */
@Timeout(120)
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class AlertVerdictScriptTest {
  private static final String ASK = "\nTo see what to do, on the member: etcd-bootstrap status";
  private static final String AGENT = "K3s is down on a-1 [k3s a-1]";

  @TempDir private Path root;
  @AutoClose private AlertedCluster cluster;

  @BeforeEach
  void aCluster() throws Exception {
    cluster = new AlertedCluster(root);
    cluster.setAddress(cluster.server.url("/topic"));
    cluster.runAll(1, 2, 3);
  }

  private List<String> quarter(int... members) throws Exception {
    cluster.runAll(members);
    return cluster.messages();
  }

  @Test
  void sendsAFindingOnceWhateverItsTextAndWhoeverFindsIt() throws Exception {
    cluster.finds(1, AGENT);
    cluster.finds(2, "a-1 is silent [k3s a-1]");
    assertThat(quarter(1, 2, 3)).containsExactly("k3s: K3s is down on a-1" + ASK);

    cluster.finds(1, "a-1 has been down for an hour [k3s a-1]");
    Files.delete(root.resolve("written"));
    assertThat(quarter(1)).isEmpty();
    assertThat(root.resolve("written")).doesNotExist();

    cluster.finds(1, AGENT, "K3s is down on a-2 [k3s a-2]");
    assertThat(quarter(1))
        .containsExactly("k3s: K3s is down on a-2\nstill: K3s is down on a-1" + ASK);
  }

  @Test
  void aFindingBeginsAndEndsOnlyWithTwoLooks() throws Exception {
    String everyOtherLook =
        "[ ! \"${LOWEST:-}\" ] || exit 143; if rm odd; then echo '%s'; else touch odd; fi"
            .formatted(AGENT);
    cluster.put(1, "odd", "");
    cluster.put(1, "status", everyOtherLook);
    assertThat(quarter(1)).isEmpty();

    cluster.finds(1, AGENT);
    assertThat(quarter(1)).hasSize(1);

    Files.delete(cluster.of(1).resolve("odd"));
    cluster.put(1, "status", everyOtherLook);
    assertThat(quarter(1)).isEmpty();
  }

  @Test
  void aFindingStaysWhileItCannotBeChecked() throws Exception {
    cluster.finds(1, AGENT);
    quarter(1);

    cluster.finds(1, "partial");
    assertThat(quarter(1)).isEmpty();

    cluster.put(1, "status", "exit 137");
    assertThat(quarter(1))
        .singleElement()
        .asString()
        .contains("fails on x-k3s-m-1", "still: K3s is down");

    cluster.finds(1);
    assertThat(quarter(1)).singleElement().asString().startsWith("k3s: all is well again");
  }

  @Test
  void aDeadMemberKeepsOnlyItsOwnProblemsOpen() throws Exception {
    cluster.finds(1, AGENT);
    cluster.finds(3, AGENT, "files differ [files x-k3s-m-3]");
    quarter(3, 1);

    cluster.setUp(3, false);
    cluster.finds(1);

    assertThat(quarter(1))
        .containsExactly(
            "k3s: x-k3s-m-3 is down\nstill: files differ\nno longer: K3s is down on a-1" + ASK);
  }

  @Test
  void aLookThatHangsIsAProblemAndHidesNoDeadMember() throws Exception {
    cluster.sender.command("df", "exec %s/sleep 100".formatted(cluster.sender.commands));
    cluster.timeout = 1;
    cluster.setUp(3, false);

    assertThat(quarter(1))
        .singleElement()
        .asString()
        .contains("x-k3s-m-1 cannot check its disks", "x-k3s-m-3 is down");
  }

  @Test
  void theKernelKillsTheJvmFirst() throws Exception {
    cluster.put(1, "status", "cat /proc/self/oom_score_adj >score");

    assertThat(quarter(1)).isEmpty();
    assertThat(cluster.text(1, "score")).isEqualTo("1000\n");
  }

  @Test
  void lowMemoryIsSentOnceAndKeepsTheHeartbeat() throws Exception {
    cluster.setAddress(cluster.server.url("/ping/x"));
    cluster.put(1, "proc/meminfo", "MemTotal: 1000 kB\nMemAvailable: 20 kB\n");
    assertThat(quarter(1))
        .singleElement()
        .asString()
        .contains("almost out of memory")
        .endsWith(ASK);

    cluster.now += AlertedCluster.DAY;
    cluster.put(1, "proc/meminfo", "MemTotal: 1000 kB\nMemAvailable: 90 kB\n");
    assertThat(quarter(1)).containsExactly("k3s: all is well");
  }

  @Test
  void doesNotContradictAnOlderScriptAboutUpdates() throws Exception {
    Files.writeString(
        root.resolve("keys/told"),
        cluster.now + "\na-1: Alpine has had no updates since 2026-10-01: run `host update`\n");

    assertThat(quarter(1)).isEmpty();
  }

  /** The stand-in for `nice` sets LOWEST. */
  @Test
  void aJarThatIsStarvedAtTheLowestPriorityRaisesNoAlertAndHidesNone() throws Exception {
    cluster.put(1, "status", "[ ! \"${LOWEST:-}\" ] || exit 143");
    assertThat(quarter(1)).isEmpty();

    cluster.put(1, "status", "[ ! \"${LOWEST:-}\" ] || exit 143; echo '%s'".formatted(AGENT));
    assertThat(quarter(1)).containsExactly("k3s: K3s is down on a-1" + ASK);
  }

  @Test
  void withoutNewsTheJarRunsOnceAtTheLowestPriority() throws Exception {
    cluster.finds(1, AGENT);
    quarter(1);
    cluster.put(1, "status", "echo \"${LOWEST:-no}\" >>runs; echo '%s'".formatted(AGENT));

    quarter(1);

    assertThat(cluster.of(1).resolve("runs")).hasContent("yes");
  }
}
