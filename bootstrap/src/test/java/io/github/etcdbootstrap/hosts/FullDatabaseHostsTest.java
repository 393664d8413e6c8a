package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database at its quota is cured by typing only what is printed. */
@Tag("refusals")
@Covers({"core/port/Remedies", "member/quorum/AlarmSteps", "member/status/AlarmFindings"})
class FullDatabaseHostsTest {
  private static final String QUOTA = "quota-backend-bytes: 48M";
  private static final Pattern ON_HOST = Pattern.compile("on x-k3s-m-(\\d): (.*)");

  /** Writes until etcd refuses. With one key, all but the last value can be compacted. */
  private static void fill(TestCluster cluster, String key) {
    String fill =
        ". /etc/profile; for n in $(seq 150); do head -c 500000 /dev/zero | tr '\\0' x | %s etcdctl put %s || exit 0; done; exit 1";
    cluster.hosts.shell(1, fill.formatted(TestCluster.PATIENT, key)).expect(0);
  }

  /**
   * Writes until the values alone take nine tenths of the quota, above which no defragmentation
   * clears the alarm. Under load, free pages raise the alarm earlier.
   */
  private static void fillWithNeededData(TestCluster cluster) {
    String etcdctl = ". /etc/profile; " + TestCluster.PATIENT + " etcdctl ";
    for (int round = 1; ; round++) {
      fill(cluster, "report-" + round + "-$n");
      long values =
          cluster
              .hosts
              .shell(1, etcdctl + "get --prefix --keys-only report-")
              .expect(0)
              .lines()
              .stream()
              .filter(line -> !line.isBlank())
              .count();
      if (values * 500_000 > 0.9 * (48 << 20)) {
        return;
      }
      assertThat(round).as("rounds of filling").isLessThan(20);
      cluster.hosts.shell(1, etcdctl + "defrag --cluster && " + etcdctl + "alarm disarm").expect(0);
    }
  }

  @Test
  void onAStickWithTheFirstVersion() {
    try (TestCluster cluster =
        TestCluster.ofBareHosts(FullDatabaseHostsTest.class, 3, "--manage-hosts")) {
      cluster.seed.tune(QUOTA);
      cluster.form();
      fill(cluster, "report");

      Result failed = cluster.run(1).expect(1);
      List<String> steps = failed.advice();
      assertThat(failed.err()).contains(Phrases.WRITES_FAIL).doesNotContain("3.6");
      assertThat(cluster.run(1, "verify").advice()).isEqualTo(steps);
      assertThat(cluster.run(1, "status").out()).containsSubsequence(steps);

      // The fixtures have a later release of this series.
      assertThat(steps.get(0)).contains("`version: 3.5.33`");
      cluster.seed.want("3.5.35");
      Stream.of(cluster.all()).forEach(cluster::run);
      cluster.hosts.shell(1, steps.get(1)).expect(0);
      for (String step : steps.subList(2, 5)) {
        MatchResult typed = ON_HOST.matcher(step).results().findFirst().orElseThrow();
        cluster.hosts.shell(Integer.parseInt(typed.group(1)), typed.group(2)).expect(0);
      }

      cluster.etcdctl(1, "put x y").expect(0);
      assertThat(cluster.readFrom(3, "report")).hasSize(500_000);
    }
  }

  @Test
  void fromTheLaptopWithDataThatIsAllNeeded() {
    try (Laptop laptop = Laptop.withHosts(FullDatabaseHostsTest.class, 3)) {
      TestCluster cluster = TestCluster.of(laptop, 3);
      laptop.seedWithRelease(3);
      laptop.want(TestCluster.RECOMMENDED);
      cluster.seed.tune(QUOTA);
      laptop.up().expect(0);
      fillWithNeededData(cluster);

      Result status = laptop.run("status");
      laptop.type(status.printed("do: (ssh .* compact .*)"), "no").expect(0);
      laptop.type(status.printed("do: (ssh .* defrag)"), "no").expect(1);
      cluster.seed.tune(status.printed("set `(quota.*?)`"));
      Result raised = laptop.up().expect(1);
      assertThat(raised.out()).containsOnlyOnce(AlarmAdvice.DISARM).doesNotContain("defrag");
      laptop.type(laptop.run("status").printed("(ssh .* disarm)"), "no").expect(0);

      cluster.etcdctl(1, "put x y").expect(0);
      laptop.up().expect(0);
    }
  }
}
