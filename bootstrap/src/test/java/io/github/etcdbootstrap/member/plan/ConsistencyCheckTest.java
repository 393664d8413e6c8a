package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares a member's data with that of the others after each start of its etcd. */
class ConsistencyCheckTest {
  private static final List<Long> ETCD = List.of(812L);
  private static final HostPath SNAPSHOTS = Layout.member(ExampleCluster.DATA).child("snap");

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @BeforeEach
  void folders() {
    world.host.makeFolder(SNAPSHOTS, Ownership.root(0700));
    world.host.makeFolder(Layout.RUN, Ownership.root(0755));
  }

  private Optional<String> whyDataIsWrong(NodeConfig config, List<Long> etcd) {
    return new ConsistencyCheck(world.world(), config, etcd).whyDataIsWrong(true);
  }

  private void hashes(int own, int... others) {
    world.cluster.hashes.clear();
    world.cluster.hashes.add(
        List.of(
            DataHash.of("x-k3s-m-1", "3.5.2", new DataHash.Value(7, own, false)),
            DataHash.of("x-k3s-m-2", "3.5.2", new DataHash.Value(7, others[0], false)),
            DataHash.of("x-k3s-m-3", "3.5.2", new DataHash.Value(7, others[1], false))));
  }

  @Test
  void dataThatAMajorityDoesNotHaveIsCorrupt() {
    hashes(0xb, 0xa, 0xa);

    assertThat(whyDataIsWrong(world.config, ETCD))
        .contains("data: x-k3s-m-1 differs from x-k3s-m-2, x-k3s-m-3");
    assertThat(world.host.look(ConsistencyCheck.NOTE).is(FileState.Kind.ABSENT)).isTrue();
  }

  @Test
  void damageOfAnotherMemberDoesNotAffectThisOne() {
    hashes(0xa, 0xa, 0xb);
    assertThat(whyDataIsWrong(world.config, ETCD)).isEmpty();
    assertThat(world.report.lines)
        .containsExactly(
            "warning: data: x-k3s-m-3 differs from x-k3s-m-1, x-k3s-m-2; `etcd-bootstrap verify`"
                + " prints the commands");

    hashes(0xa, 0xb, 0xc);
    assertThat(whyDataIsWrong(world.config, ETCD)).isEmpty();
  }

  @Test
  void dataIsComparedOnceAfterEachStart() {
    hashes(0xa, 0xa, 0xa);
    assertThat(whyDataIsWrong(world.config, ETCD)).isEmpty();

    hashes(0xb, 0xa, 0xa);
    assertThat(whyDataIsWrong(world.config, ETCD)).isEmpty();
    assertThat(whyDataIsWrong(world.config, List.of(900L))).isPresent();
  }

  @Test
  void anOlderMemberIsComparedOnlyIfItsVersionCanLoseData() {
    hashes(0xb, 0xa, 0xa);
    HostPath snapshot = SNAPSHOTS.child("0000000000000002-0000000000002711.snap");
    world.host.write(new NodeFile(snapshot, Content.of("x"), Ownership.root(0600)));

    assertThat(whyDataIsWrong(ExampleCluster.config(ExampleCluster.withVersion("3.5.33"), 1), ETCD))
        .isEmpty();
    assertThat(whyDataIsWrong(ExampleCluster.config(ExampleCluster.withVersion("3.5.2"), 1), ETCD))
        .isPresent();
  }

  @Test
  void aSingleOrStoppedMemberIsNotCompared() {
    hashes(0xb, 0xa, 0xa);

    assertThat(whyDataIsWrong(ExampleCluster.config(ExampleCluster.spec(1), 1), ETCD)).isEmpty();
    assertThat(whyDataIsWrong(world.config, List.of())).isEmpty();
  }
}
