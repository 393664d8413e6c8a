package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * After a power cut, every host comes back by itself. A card that accepts no more writes is
 * reported.
 */
@Tag("together")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"core/host/", "member/change/", "member/quorum/"})
class PowerHostsTest {
  @AutoClose private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);

  @Test
  void allHostsRecoverFromAPowerCut() {
    cluster.etcdctl(1, "put before cut").expect(0);

    cluster.hosts.powerCut(1, 2, 3);
    cluster.hosts.boot(1, 2, 3);

    Duration took = cluster.awaitHealthy(1, 2, 3);
    System.out.printf("after a power cut of all: healthy in %d ms%n", took.toMillis());
    for (int host : cluster.all()) {
      assertThat(cluster.readFrom(host, "before")).isEqualTo("cut");
      cluster.run(host, "plan").expect(0);
    }
  }

  /** The problem is reported while etcd still runs, and after it has ended. */
  @ParameterizedTest
  @CsvSource({"full, is nearly full", "read-only, Read-only file system"})
  void reportsAFullOrReadOnlyCard(String how, String named) {
    cluster.awaitHealthy(1, 2, 3);
    cluster.hosts.breakCard(3, how);

    Result early = cluster.run(3, "verify").expect(1);
    assertThat(early.out()).contains(Phrases.IS_A_HEALTHY_MEMBER).contains(named);

    String fill = "head -c 999999 /dev/zero | tr '\\0' x >/tmp/value; . /etc/profile;";
    cluster.hosts.shell(1, fill + "for i in $(seq 80); do etcdctl put big </tmp/value; done");
    Wait.until("etcd has ended", Duration.ofMinutes(1), () -> !cluster.isHealthy(3));
    assertThat(cluster.run(3, "verify").expect(1).err()).contains("  seen: ").contains(named);

    cluster.hosts.newCard(3);
    cluster.run(3).expect(0);
  }

  @Test
  @Tag("variants")
  void oneHostRecoversFromAPowerCut() {
    cluster.awaitHealthy(1, 2, 3);
    cluster.hosts.powerCut(2);
    cluster.awaitHealthy(1, 3);
    cluster.etcdctl(1, "put meanwhile written").expect(0);

    cluster.hosts.boot(2);

    Duration took = cluster.awaitHealthy(1, 2, 3);
    System.out.printf("after a power cut of one: healthy in %d ms%n", took.toMillis());
    assertThat(cluster.readFrom(2, "meanwhile")).isEqualTo("written");
    assertThat(cluster.run(2).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }
}
