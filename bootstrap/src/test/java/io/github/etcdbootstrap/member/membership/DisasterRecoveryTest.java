package io.github.etcdbootstrap.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Observer;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands for a lost quorum. RecoveryHostsTest runs them. */
class DisasterRecoveryTest {
  @Test
  void onlySilentMembersHaveToBeConfirmedAsLost() {
    NodeConfig config = ExampleCluster.config();
    FakeWorld world = new FakeWorld(config);
    MemberList list = new MemberList(EtcdId.NOBODY, List.of());
    world.cluster.page(3, PeerPage.Answer.EMPTY, list);
    assertThat(ways(world)).contains("  etcd-bootstrap restore FILE --lost x-k3s-m-2");

    HostPath snapshot = Layout.SNAPSHOTS.child("scheduled-20261221T160000Z.db");
    world.host.makeFolder(Layout.SNAPSHOTS, Ownership.ROOT_ALONE);
    world.host.write(new NodeFile(snapshot, Content.of("x"), Ownership.root(0600)));
    assertThat(ways(world)).contains("  etcd-bootstrap restore --lost x-k3s-m-2");
  }

  private static List<String> ways(FakeWorld world) {
    Facts facts = new Observer(world.world(), world.config, RunOptions.NONE).observe();
    return Spelled.texts(DisasterRecovery.ofSurvivor(facts, world.config));
  }
}
