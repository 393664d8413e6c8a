package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.RunningLab;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An ordinary user tries a cluster on this machine. */
@Tag("clusters")
@Covers({"owner/files/", "owner/lab/"})
class LabJarTest {
  private final RunningLab lab = new RunningLab();

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void threeMembersRecoverFromFailures() throws Exception {
    Process jvm = lab.start("--verbose");
    lab.awaitView();
    assertThat(lab.healthyVoters()).hasSize(3);
    assertThat(lab.folder().resolve("etcdctl.env"))
        .content()
        .contains("export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=https:", "datastore-endpoint: https://");

    long killed = lab.pid(3);
    RunningLab.signal("KILL", killed);
    lab.await("lab-3 is down", () -> lab.count(3, "down") > 0);
    lab.await("lab-3 is back", () -> lab.isNow(3, "follower|leader"));
    assertThat(lab.pid(3)).isNotEqualTo(killed);
    assertThat(lab.printed()).doesNotContain("lab-3: " + Phrases.REMOVE_MEMBER);

    TestFolder.remove(lab.member(2).resolve("var/lib/etcd/member"));
    RunningLab.signal("KILL", lab.pid(2));
    lab.await("lab-2 is back", () -> lab.count(2, "down") > 0 && isReplaced(2, 1));
    assertThat(lab.printed()).contains("lab-2: " + Phrases.REMOVE_MEMBER, Phrases.ITS_DATA_IS_LOST);

    RunningLab.wipe(lab.member(2), lab.pid(2));
    lab.await("lab-2 is back on a new card", () -> isReplaced(2, 2));
    assertThat(lab.member(2).resolve("var/lib/etcd-bootstrap/snapshots"))
        .isDirectoryContaining("glob:**/snapshot-*.db");

    long stopped = lab.pid(3);
    long downs = lab.count(1, "down");
    RunningLab.signal("STOP", stopped);
    lab.await("lab-3 is silent", () -> lab.count(3, "not ready") > 0);
    RunningLab.signal("KILL", lab.pid(1));
    lab.await("it is seen meanwhile", () -> lab.count(1, "down") > downs);
    RunningLab.signal("CONT", stopped);
    lab.await("lab-3 is back", () -> lab.isNow(3, "follower|leader"));

    RunningLab.signal("TERM", jvm.pid());
    assertThat(lab.exit(jvm)).isZero();
    awaitNothingLeft();
  }

  private boolean isReplaced(int number, int times) {
    String promotion = "lab-%1$d: promote lab-%1$d".formatted(number);
    String[] after = lab.printed().split(promotion, -1);
    return after.length > times && lab.isNow(number, "follower|leader");
  }

  @Test
  @Tag("variants")
  void ctrlCEndsFiveMembers() throws Exception {
    Process jvm = lab.start("--members", "5");
    lab.awaitView();
    assertThat(lab.healthyVoters()).hasSize(5);

    RunningLab.signal("INT", jvm.pid());

    assertThat(lab.exit(jvm)).isZero();
    awaitNothingLeft();
  }

  @Test
  @Tag("variants")
  void theNextLabContinuesAKilledOne() throws Exception {
    Process jvm = lab.start();
    lab.awaitView();
    List<Long> members = IntStream.rangeClosed(1, 3).mapToObj(lab::pid).toList();
    List<String> ids = ids();
    assertThat(lab.exit(lab.start())).isEqualTo(1);
    assertThat(lab.printed())
        .contains("error: " + Phrases.LAB_RUNS_IN, "(process " + jvm.pid() + ")");

    RunningLab.signal("KILL", jvm.pid());
    jvm.waitFor();
    assertThat(members).allMatch(pid -> ProcessHandle.of(pid).isPresent());
    Process next = lab.start("--for", "1", "--verbose");

    assertThat(lab.exit(next)).isZero();
    assertThat(members).noneMatch(pid -> ProcessHandle.of(pid).isPresent());
    assertThat(lab.healthyVoters()).hasSize(3);
    assertThat(ids()).isEqualTo(ids).hasSize(3);
    assertThat(lab.printed()).doesNotContain(Phrases.ALLOW_ONE_FIRST_START);
    awaitNothingLeft();
  }

  @Test
  void aDeadCardLosesNoData() throws Exception {
    assertThat(lab.exit(lab.start("--for", "0", "--dead-card"))).isZero();

    assertThat(lab.printed())
        .containsSubsequence(
            lab.folder().toString(),
            "lab-3 " + Phrases.HAS_DIED,
            "lab-3 " + Phrases.IS_BACK,
            "dinner = pizza")
        .doesNotContain("/usr/local");
    assertThat(lab.printed().lines().filter(line -> !line.startsWith(" "))).hasSizeLessThan(13);
  }

  private List<String> ids() {
    return IntStream.rangeClosed(1, 3).boxed().flatMap(n -> lab.ids(n).stream()).toList();
  }

  private void awaitNothingLeft() {
    lab.await("nothing is left running", () -> lab.processes().isEmpty());
  }
}
