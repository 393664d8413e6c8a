package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Address;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster with a single member gets another address. */
@Tag("variants")
@Covers({"member/plan/", "member/quorum/"})
class AddressOfOneHostsTest {
  private static final String NAMES = "--no-domain";

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOnlyMemberMovesWithItsHost(boolean restartedBefore) {
    Path ca = TestFolder.temporary("ca");
    try (TestCluster cluster =
        TestCluster.ofTable(getClass(), 1, NAMES, "--ca-dir", ca.toString())) {
      cluster.form();
      cluster.etcdctl(1, "put written before").expect(0);
      String founded = TestHosts.address(1);
      assertMoves(cluster, founded, Address.NEW, ca, restartedBefore);
      assertMoves(cluster, Address.NEW, founded, ca, restartedBefore);
      assertThat(cluster.readFrom(1, "written")).isEqualTo("before");
      assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      cluster.run(1, "verify").expect(0);
    }
  }

  private static void assertMoves(
      TestCluster cluster, String from, String to, Path ca, boolean restartedBefore) {
    Address.move(cluster, 1, from, to, NAMES, ca);
    if (restartedBefore) {
      cluster.hosts.shell(1, "rc-service etcd restart");
    }

    Result moved = cluster.run(1).expect(0);
    System.out.printf("the only member moved in %.1f s%n", moved.seconds());

    assertThat(ListedMember.all(cluster, 1))
        .singleElement()
        .satisfies(m -> assertThat(m.peerUrl()).isEqualTo("https://" + to + ":2380"));
  }
}
