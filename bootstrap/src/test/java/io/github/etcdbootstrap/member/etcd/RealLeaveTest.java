package io.github.etcdbootstrap.member.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.MembershipChanges.CallAnswer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes the leader of three members, and then the leader of the remaining two. */
@Needs({Needs.OWN_NETWORK, "openssl"})
@Tag(TestClasses.SLOW)
class RealLeaveTest {
  @TempDir Path temp;

  /**
   * A removed leader would keep running for a second. If there are two members, the other one might
   * then never get a leader.
   */
  @Test
  void aLeaderHandsOverBeforeItLeaves() throws Exception {
    try (RealEtcd etcd = RealEtcd.prepare(temp)) {
      List<Integer> members = new ArrayList<>(List.of(1, 2, 3));
      for (int member : members) {
        etcd.start(member);
      }
      while (members.size() > 1) {
        JetcdCluster any = etcd.formed(members.get(0));
        RealEtcd.await(() -> leader(any).isPresent());
        EtcdId old = leader(any).orElseThrow();
        Integer leaver = members.stream().filter(m -> id(etcd, m).equals(old)).findFirst().get();
        members.remove(leaver);
        JetcdCluster own = etcd.formed(leaver);
        JetcdCluster other = etcd.formed(members.get(0));

        RealEtcd.await(() -> own.remove(old).kind() == CallAnswer.Kind.DONE);

        assertThat(leader(other)).isPresent().isNotEqualTo(Optional.of(old));
      }
    }
  }

  private static Optional<EtcdId> leader(JetcdCluster cluster) {
    return cluster.statuses().stream()
        .filter(MemberStatus::isLeader)
        .map(status -> status.member().id())
        .findFirst();
  }

  private static EtcdId id(RealEtcd etcd, int number) {
    return EtcdId.ofFounder(etcd.peerUrl(number), RealEtcd.TOKEN);
  }
}
