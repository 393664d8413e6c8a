package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Mark.State;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.change.MemberChange;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostsFileHintTest {
  private static final Birth BIRTH = ExampleCluster.birth(ExampleCluster.named(), "0b1e55ed");

  /** A host that joins a cluster of the first three members. */
  private static FactsBuilder joining(NodeConfig config) {
    return FactsBuilder.aBareHost(config).birth(BIRTH).page(2, FORMED, 1, 2, 3).quorum(1, 2, 3);
  }

  private static Optional<String> afterwards(FactsBuilder scenario) {
    return EtcHosts.hint(scenario.plan(), scenario.facts(), scenario.config).map(Spelled::text);
  }

  private static NodeConfig fourth(ClusterSpec spec) {
    return ExampleCluster.config(spec, 4);
  }

  @Test
  void otherHostsMustRunBeforeTheNextMemberIsAdded() {
    assertThat(afterwards(joining(fourth(ExampleCluster.named(4)))))
        .contains(
            "run etcd-bootstrap on x-k3s-m-1, x-k3s-m-2, x-k3s-m-3 too, before another member is"
                + " added: their"
                + " /etc/hosts may lack x-k3s-m-4");
  }

  @Test
  void membersWithAddressesNeedNoHint() {
    assertThat(afterwards(joining(fourth(ExampleCluster.spec(4))))).isEmpty();
  }

  @Test
  void aFormerMemberNeedsNoHint() {
    FactsBuilder rejoining = joining(fourth(ExampleCluster.named(4))).mark(State.STARTED);
    assertThat(rejoining.plan().changes()).anyMatch(MemberChange.AddLearner.class::isInstance);
    assertThat(afterwards(rejoining)).isEmpty();
  }

  @Test
  void aReplacedFounderNeedsNoHint() {
    FactsBuilder lost =
        FactsBuilder.anInstalledHost(ExampleCluster.config(ExampleCluster.named(), 1))
            .mark(State.INTENDED)
            .mark(State.STARTED)
            .page(2, FORMED, 1, 2, 3)
            .page(3, FORMED, 1, 2, 3)
            .quorum(1, 2, 3);
    assertThat(lost.plan().changes()).anyMatch(MemberChange.AddLearner.class::isInstance);
    assertThat(afterwards(lost)).isEmpty();
  }

  @Test
  void withoutANewMemberThereIsNoHint() {
    assertThat(
            afterwards(
                FactsBuilder.aHealthyMember(ExampleCluster.config(ExampleCluster.named(), 1))))
        .isEmpty();
  }
}
