package io.github.etcdbootstrap.owner.up.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gate's decisions. `GateScriptTest` tests the members' answers. */
class MemberGateTest {
  private final ModelFleet fleet = ModelFleets.bare();

  private ReachedHost answering(int pi, String lines) {
    fleet.pi(pi).answer("gate", 0, lines.replace("; ", "\n") + "\n");
    return fleet.pi(pi).reached();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  ,              self up; voters 3; permit yes, ''
          false, ,              self up; voters 3; down x-k3s-m-3; permit no, self up; voters 3; permit yes
          false, SMALL_CLUSTER, self up; voters 2; down x-k3s-m-2; permit no, ''
          true,  RESTORE,       self up; voters 3; down x-k3s-m-3; permit no, ''
          true,  SHUTDOWN,      self up; voters 3; down x-k3s-m-3; permit no, ''
          false, ,              self up; voters 2; permit yes, ''
          true,  SMALL_CLUSTER, self up; voters 2; permit yes, ''
          true,  ,              self down; permit yes, ''
          false, ,              self up; permit no, self up; voters 3; permit yes
          false, SMALL_CLUSTER, self unknown, ''
          false, ,              self unknown; voters 3; down x-k3s-m-3; permit no, self up; voters 3; permit yes
          true,  SMALL_CLUSTER, self unknown; permit no, ''
          false, ,              self unknown; permit no, ''
          false, ,              self unknown; permit no, self down; permit yes
          true,  ,              self unknown; permit no, self up; voters 3; down x-k3s-m-1; permit no
          false, ,              self unknown; permit no, self up; voters 3; down x-k3s-m-3; permit no
          false, ,              self unknown; permit no, self up; voters 2; permit yes
          """)
  void aMemberStopsOnlyIfEtcdDoesNotNeedIt(
      boolean isPermitted, MemberGate.Interruption announced, String own, String ofOther) {
    ReachedHost host = answering(1, own);
    List<ReachedHost> others = List.of(answering(2, ofOther));
    Set<MemberGate.Interruption> all = announced == null ? Set.of() : Set.of(announced);

    if (isPermitted) {
      assertThat(MemberGate.toStop(host, others, all)).isNotNull();
    } else {
      assertThatThrownBy(() -> MemberGate.toStop(host, others, all))
          .isInstanceOf(HostFailure.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"data /var/lib/etcd/member/wal/0.wal", "etcd runs", "token k3s-1"})
  void withoutAQuorumOnlyAHostWithoutATraceOfEtcdIsErased(String trace) {
    assertThat(MemberGate.toErase(fleet.pi(1).reached(), List.of())).isNotNull();

    fleet.pi(1).report(trace);

    assertThatThrownBy(() -> MemberGate.toErase(fleet.pi(1).reached(), List.of()))
        .hasMessageContaining("no quorum can confirm");
  }

  @Test
  void aHostThatIsStillListedIsNotErased() {
    List<ReachedHost> members = ReachedHosts.of(ModelFleets.etcd(3).pis.subList(0, 3));

    assertThatThrownBy(() -> MemberGate.toErase(members.get(2), members.subList(0, 2)))
        .hasMessageContaining("still lists it");
    fleet.pi(4).report("etcd runs");
    assertThat(MemberGate.toErase(fleet.pi(4).reached(), members)).isNotNull();
  }

  @Test
  void theWholeClusterIsOnlyErasedByItsName() {
    assertThat(MemberGate.toEraseCluster("k3s", "yes", List.of())).isEmpty();
    assertThat(MemberGate.toEraseCluster("k3s", "k3s", List.of())).isPresent();
  }

  @Test
  void nothingGoesDownWhileVolumesAreCopied() {
    List<ReachedHost> hosts = ReachedHosts.of(fleet.pis.subList(0, 2));
    MemberGate.requireNoCopying(hosts);

    fleet.pi(2).answer("update copying", 0, "copying yes");

    assertThatThrownBy(() -> MemberGate.requireNoCopying(hosts))
        .hasMessageContaining("being copied");
  }
}
