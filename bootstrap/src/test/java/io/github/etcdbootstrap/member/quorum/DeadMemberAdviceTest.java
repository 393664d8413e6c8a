package io.github.etcdbootstrap.member.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadMemberAdviceTest {
  /** The warning about a member that cluster.yml lacks advises `leave`. */
  @ParameterizedTest
  @CsvSource({"NO_ANSWER, true", "NOT_ASKED, false"})
  void etcdctlIsOnlyAdvisedForAMemberThatClusterYmlLists(Contact contact, boolean isAdvised) {
    MemberList list = ExampleCluster.list(ExampleCluster.BIRTH, List.of(1, 2, 3));
    List<MemberStatus> statuses = new ArrayList<>();
    list.members()
        .forEach(member -> statuses.add(StatusBuilder.of(list.clusterId(), member).build()));
    statuses.set(2, StatusBuilder.like(statuses.get(2)).silent(contact, "silent").build());

    Refusal refusal =
        new QuorumCheck(list, statuses, new EtcdId(4))
            .refusal(QuorumCheck.Purpose.JOIN)
            .orElseThrow();

    assertThat(refusal.toString().contains("etcdctl member remove")).isEqualTo(isAdvised);
  }
}
