package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Etcdctl;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Needs({Needs.OWN_NETWORK, "openssl"})
@Tag(TestClasses.SLOW)
class RealClusterContractTest extends ClusterContract {
  private final List<JetcdCluster> opened = new ArrayList<>();
  private RealEtcd etcd;

  @BeforeAll
  void startThreeAndEndOne(@TempDir Path folder) throws Exception {
    etcd = RealEtcd.prepare(folder);
    // The third starts after the election, so that its end causes no other.
    etcd.startTwoOfThree();
    etcd.start(3);
    Cluster cluster = open(etcd.config()).cluster();
    RealEtcd.await(() -> cluster.statuses().stream().allMatch(MemberStatus::hasLeader));
    etcd.kill(3);
    RealEtcd.await(() -> cluster.members().isPresent());
  }

  @Override
  Ports open(NodeConfig config) {
    JetcdCluster cluster = new JetcdCluster(config, etcd::identity, etcd::identity, Etcdctl.NONE);
    opened.add(cluster);
    return new Ports(cluster, cluster.display());
  }

  @Override
  void restartWithoutQuorum() throws Exception {
    etcd.kill(2);
    etcd.kill(1);
    etcd.start(1);
    Cluster cluster = open(etcd.config()).cluster();
    RealEtcd.await(() -> cluster.pages(MEMBERS).get(0).answer() == PeerPage.Answer.FORMED);
  }

  @AfterAll
  void close() {
    opened.forEach(JetcdCluster::close);
    if (etcd != null) {
      etcd.close();
    }
  }
}
