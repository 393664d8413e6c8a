package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests `restore` on the last Pi of three, after the lines of the other two were deleted. */
class RestoreUnlistedTest extends RestoreFixture {
  private static final String BOTH_LOST = " --lost x-k3s-m-2 --lost x-k3s-m-3\n";
  private static final String FILE = Layout.SNAPSHOTS.child("saved.db").value();

  @BeforeEach
  void deleteLines() {
    world.config = ExampleCluster.config(ExampleCluster.spec(1), 1);
    snapshot("saved.db", 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachVoterOnItsPageHasToBeNamed(boolean isStopped) {
    if (isStopped) {
      world.host.stop("etcd");
    }
    Ran refused = sessions.run("restore", "--lost", "x-k3s-m-3", "--yes");
    assertThat(refused.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.err()).contains("etcd-bootstrap restore" + BOTH_LOST);

    assertThat(restore("yes\n").out()).contains("x-k3s-m-2, x-k3s-m-3: lost");
    assertRestored();
  }

  @Test
  void withoutAPageTheCopyOnTheCardNamesThem() {
    stopEtcdAndKeepTheLines();

    assertThat(sessions.run("restore", FILE, "--yes").err())
        .contains("restore " + FILE + BOTH_LOST);
    assertThat(birth()).isEqualTo(before);

    assertThat(restore("yes\n", FILE).exit()).isZero();
    assertRestored();
  }

  @Test
  void aVoterThatAnswersIsNeverLost() {
    stopEtcdAndKeepTheLines();
    world.cluster.page(2, PeerPage.Answer.FORMED, list(before));

    assertThat(restore("yes\n", FILE).err()).contains("cluster.yml: x-k3s-m-2: 192.168.7.12");
    assertThat(birth()).isEqualTo(before);
  }

  @Test
  void aNameThatOnlyTheRecordsKnowIsOnlyMentioned() {
    world.host.stop("etcd");

    assertThat(sessions.run("restore", FILE, "--yes").out())
        .contains("x-k3s-m-2 was a member once");
    assertRestored();
  }

  @Test
  void itsPageOverrulesTheCopyOnTheCard() {
    world.host.files.put(
        Layout.KEPT_SEED.child(ClusterSpec.FILE),
        file("cluster: k3s-edge\nmembers: {x-k3s-m-4: 192.168.7.14}\n"));

    assertThat(restore("yes\n").out()).doesNotContain("x-k3s-m-4");
    assertRestored();
  }

  private void stopEtcdAndKeepTheLines() {
    world.host.stop("etcd");
    world.host.files.put(
        Layout.KEPT_SEED.child(ClusterSpec.FILE),
        file(
            "cluster: k3s-edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12, x-k3s-m-3: 192.168.7.13}\n"));
  }
}
