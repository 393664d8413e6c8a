package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the script that cron starts on a host with a real etcd. Time passes by giving the files
 * earlier dates.
 */
@Covers({"member/change/Snapshots", "member/command/SnapshotCommand", "sh/cron/etcd-snapshot"})
@Tag("losses")
class SnapshotHostsTest {
  private static final String FOLDER = "/var/lib/etcd-bootstrap/snapshots";
  private static final String HOURLY = "run-parts /etc/periodic/hourly";
  private static final int FAILED = 1;
  private static final int STAY = 7;

  @Test
  void keepsTheRightSnapshotsAndEachCanBeRestored() {
    try (TestCluster cluster =
        TestCluster.ofBareHosts(SnapshotHostsTest.class, 1, "--manage-hosts")) {
      cluster.run(1).expect(0);
      for (int period = 1; period <= STAY + 1; period++) {
        cluster.etcdctl(1, "put x in-period-" + period).expect(0);
        cluster.hosts.shell(1, HOURLY + "; sleep 1").expect(0);
        passHours(cluster, 12);
      }
      List<String> taken = cluster.hosts.shell(1, "ls " + FOLDER + "/*.db").expect(0).lines();
      assertThat(taken).hasSize(STAY);
      // Restoring all of them would take minutes.
      for (String snapshot : List.of(taken.get(0), taken.get(STAY / 2), taken.get(STAY - 1))) {
        int period = revision(cluster, snapshot) - 1;
        assertThat(restored(cluster, snapshot))
            .contains("in-period-" + period)
            .doesNotContain("in-period-" + (period + 1));
      }
      assertThat(revision(cluster, taken.get(STAY - 2))).as("the last but one").isEqualTo(STAY + 1);
      assertThat(cluster.run(1, "verify").expect(0).out())
          .contains("snapshots: " + Phrases.NEWEST_IS_FROM);
      assertThat(cluster.run(1, "snapshot", "check").expect(0).out())
          .contains(" is intact: revision 9, ", " keys, ", "kB\n");
      passHours(cluster, 13);
      assertThat(cluster.run(1, "verify").expect(FAILED).err())
          .contains(Phrases.CHECK_THAT_CRON_RUNS);

      cluster.hosts.shell(1, "rc-service etcd stop && " + HOURLY).expect(0);
      assertThat(cluster.hosts.shell(1, "ls " + FOLDER + "/*.db").lines()).isEqualTo(taken);

      cluster.run(1).expect(0);
      assertWorksAfterAClockThatWasAhead(cluster, taken);
    }
  }

  private static void assertWorksAfterAClockThatWasAhead(TestCluster cluster, List<String> taken) {
    passHours(cluster, -10 * 365 * 24);
    cluster.etcdctl(1, "put x at-last").expect(0);
    cluster.hosts.shell(1, HOURLY + "; " + HOURLY).expect(0);
    List<String> there = cluster.hosts.shell(1, "ls " + FOLDER + "/*.db").expect(0).lines();
    assertThat(there).hasSize(STAY).contains(taken.get(STAY - 1));
    assertThat(taken).filteredOn(there::contains).hasSize(STAY - 1);
    assertThat(cluster.run(1, "verify").expect(0).out()).contains(Phrases.CLOCK_WAS_WRONG);

    String two = "%1$s save & %1$s save && wait $!".formatted("/etc/periodic/hourly/etcd-snapshot");
    List<String> saved = cluster.hosts.shell(1, two).expect(0).lines();
    assertThat(saved).hasSize(2).doesNotHaveDuplicates();
    assertThat(cluster.run(1, "snapshot", "check").expect(0).out())
        .startsWith(saved.stream().max(String::compareTo).orElseThrow())
        .contains("revision 10, ");
  }

  private static void passHours(TestCluster cluster, int hours) {
    String older = "touch -d @$(($(stat -c %Y $file) - " + hours * 3600 + ")) $file";
    cluster.hosts.shell(1, "for file in " + FOLDER + "/*; do " + older + "; done").expect(0);
  }

  /** Returns the revision of a snapshot. Each period has one write, which raises it by one. */
  private static int revision(TestCluster cluster, String snapshot) {
    String note = snapshot.replaceFirst("db$", "revision");
    return Integer.parseInt(cluster.hosts.shell(1, "cat " + note).expect(0).out().strip());
  }

  /** Returns the texts in a restored snapshot. etcd's own tool also checks its checksum. */
  private static String restored(TestCluster cluster, String snapshot) {
    String restore = "rm -rf /tmp/restored; etcdutl snapshot restore %s --data-dir /tmp/restored";
    cluster.hosts.shell(1, restore.formatted(snapshot)).expect(0);
    return cluster.hosts.shell(1, "strings /tmp/restored/member/snap/db").expect(0).out();
  }
}
