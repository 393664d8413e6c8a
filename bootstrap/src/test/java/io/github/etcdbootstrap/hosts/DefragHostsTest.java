package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** `defrag` frees the space of deleted data, and the next start of etcd is a normal one again. */
@Tag("restarts")
@Covers({
  "member/command/DefragCommand",
  "member/etcd/",
  "member/plan/",
  "member/quorum/",
  "sh/cron/etcd-defrag"
})
class DefragHostsTest {
  private static final int MEGABYTE = 1_000_000;

  /** Writes one key several times, and compacts all values except the last. */
  private static final String FILL =
      """
      . /etc/profile
      head -c 999999 /dev/zero | tr '\\0' x >/tmp/value
      for i in 1 2 3 4 5 6 7 8 9 10 11 12; do etcdctl put key </tmp/value || exit; done
      etcdctl compact --physical 12
      """;

  @Test
  void shrinksTheDatabase() {
    try (TestCluster cluster =
        TestCluster.ofBareHosts(DefragHostsTest.class, 1, "--manage-hosts")) {
      cluster.run(1).expect(0);
      cluster.hosts.shell(1, FILL).expect(0);
      assertThat(size(cluster)).isGreaterThan(10 * MEGABYTE);

      assertThat(cluster.run(1, "defrag").expect(0).out()).containsPattern("x-k3s-m-1: \\d+ MB → ");

      assertThat(size(cluster)).isLessThan(4 * MEGABYTE);
      assertThat(cluster.readFrom(1, "key")).hasSize(999_999);
      assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      assertThat(cluster.hosts.shell(1, "ls /run/etcd-bootstrap/first/defrag").exit()).isNotZero();
    }
  }

  /** The owner has already deleted data, so only `defrag` is missing. */
  @Test
  void makesAFullDatabaseWritableAgain() {
    try (TestCluster cluster = TestCluster.ofTable(DefragHostsTest.class, 1, "--manage-hosts")) {
      cluster.seed.tune("quota-backend-bytes: 20M");
      cluster.run(1).expect(0);
      cluster.hosts.shell(1, FILL.replace("12;", "12 13 14 15 16 17 18 19 20 21 22;"));
      assertThat(cluster.etcdctl(1, "put x y").err()).contains(Phrases.DATABASE_SPACE_EXCEEDED);
      cluster.etcdctl(1, "compact --physical 12").expect(0);

      assertThat(cluster.run(1, "defrag").expect(0).out()).contains(" MB → ");

      assertThat(cluster.etcdctl(1, "alarm list").expect(0).out()).isBlank();
      cluster.etcdctl(1, "put x y").expect(0);
    }
  }

  private static long size(TestCluster cluster) {
    JsonElement member = cluster.status(1).getAsJsonArray("members").get(0);
    return member.getAsJsonObject().get("dbSize").getAsLong();
  }
}
