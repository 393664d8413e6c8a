package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The first run is killed while it forms the cluster, and the power is cut. The next run finishes
 * its work. test-fixtures/stop-everywhere does the same before every single change.
 */
@Tag("together")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"member/change/", "member/quorum/"})
class InterruptedHostsTest {
  private static final int KILLED = 137;

  @AutoClose
  private final TestCluster three = TestCluster.ofBareHosts(getClass(), 3, "--manage-hosts");

  /** etcd has created its log, and the power is cut before the first entry. */
  @Test
  void startsAgainAfterAPowerCutInItsFirstMoment() {
    try (TestCluster one = TestCluster.ofBareHosts(getClass(), 1, "--manage-hosts")) {
      one.runHaltingBefore(1, "confirm-started").expect(KILLED);
      String truncateLog =
          """
          until ls /var/lib/etcd-bootstrap/marks/*.started; do sleep 0.1; done
          rc-service etcd stop
          rm /var/lib/etcd-bootstrap/marks/*.started
          log=$(ls /var/lib/etcd/member/wal/*.wal)
          dd if=$log of=/tmp/head bs=80 count=1
          cat /tmp/head >$log
          dd if=/dev/zero of=$log bs=1 seek=63999999 count=1 conv=notrunc
          """;
      one.hosts.shell(1, truncateLog).expect(0);
      one.hosts.powerCut(1);
      one.hosts.boot(1);

      one.run(1).expect(0);
      assertThat(one.isHealthy(1)).isTrue();
      assertThat(one.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "draw-birth",
        "write-mark",
        "permit-first-start",
        "start-service",
        "confirm-started"
      })
  @Tag("variants")
  void aKilledFirstRunIsFinishedByTheNext(String change) {
    three.startFromBare();
    three.runHaltingBefore(1, change).expect(KILLED);
    three.hosts.powerCut(1);
    three.hosts.boot(1);

    List<Result> results = three.runAtOnce(1, 2, 3);

    assertThat(results).allSatisfy(result -> result.expect(0));
    Stream.of(three.all()).forEach(host -> three.run(host, "verify").expect(0));
    three.awaitVoters(1, "3.5.2");
  }
}
