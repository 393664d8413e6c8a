package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.EARLIER_BIRTH;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.member.membership.RestoreCheck;
import org.junit.jupiter.api.Test;

/** When a host may restore the cluster, and when it only finishes a restore. */
class RestoreCheckTest {
  private static final String IS_BACK = "has a quorum again";
  private static final Birth RESTORED = restoredBy("x-k3s-m-1", 1);
  private static final MemberList ALONE = MemberLists.of(RESTORED, 1);
  private static final MemberList JOINED =
      new MemberList(RESTORED.clusterId(), MemberLists.ALL.members());

  private static Birth restoredBy(String host, int founders) {
    return Birth.observed(
        BIRTH.token(),
        BIRTH.founders().subList(0, founders),
        BIRTH.clusterId(),
        BIRTH.when(),
        host);
  }

  private static FactsBuilder survivor() {
    return aHealthyMember().withoutLeader().silentPeers();
  }

  private static String refusal(FactsBuilder host) {
    return RestoreCheck.refusal(host.facts(), host.config).map(Refusal::reason).orElse("");
  }

  @Test
  void aMajorityThatRunsIsNeverReplaced() {
    MemberList moved =
        MemberLists.moved(MemberLists.moved(MemberLists.ALL, 2, "10.0.0.2"), 3, "10.0.0.3");

    assertThat(refusal(survivor().page(2, MemberLists.ALL))).isEmpty();
    assertThat(refusal(survivor().page(2, moved))).isEmpty();
    assertThat(refusal(aHealthyMember())).contains("has a quorum");
    assertThat(refusal(survivor().quorum(1, 2, 3))).contains("has a quorum");
    assertThat(refusal(survivor().page(2, MemberLists.ALL).page(3, MemberLists.ALL)))
        .contains("may be busy");
    assertThat(refusal(survivor().page(2, moved).page(3, moved))).isEqualTo(Renumbering.CAUSE);
  }

  @Test
  void theSeedHasToTakeTheNewBirth() {
    assertThat(refusal(survivor().notShared("is read-only"))).contains("read-only");
    assertThat(refusal(survivor().withoutBirth().unreadableBirth())).contains("cannot be used");
  }

  /** A restore has given the cluster up, and was interrupted before it wrote the new birth. */
  private static FactsBuilder interrupted() {
    return survivor()
        .birth(EARLIER_BIRTH)
        .earlierBirth()
        .unreadableBirth()
        .dataCluster(EARLIER_BIRTH.clusterId());
  }

  private static FactsBuilder interruptedHere() {
    return interrupted().restoredCluster(RESTORED.clusterId());
  }

  @Test
  void anInterruptedRestoreGoesOnUnlessItsOldClusterIsBack() {
    Lineage.GivenUp replaced = new Lineage.GivenUp(EARLIER_BIRTH.clusterId(), RESTORED, 1);
    FactsBuilder beside = interruptedHere().quorum(MemberLists.EARLIER).page(2, ALONE);

    assertThat(refusal(interruptedHere())).isEmpty();
    assertThat(refusal(interruptedHere().healthy())).contains(IS_BACK);
    assertThat(refusal(interruptedHere().healthy().dataCluster(BIRTH.clusterId())))
        .doesNotContain(IS_BACK);
    assertThat(refusal(interrupted().healthy())).doesNotContain(IS_BACK);
    assertThat(refusal(beside)).contains(IS_BACK);
    assertThat(refusal(beside.lineage(2, RESTORED.clusterId(), 1, replaced)))
        .doesNotContain(IS_BACK);
  }

  private static boolean isBegun(FactsBuilder host) {
    return RestoreCheck.isBegun(host.facts(), host.config);
  }

  /** A restore that counts as begun takes no data from the owner's file. */
  @Test
  void onlyThisHostsUnfinishedRestoreCountsAsBegun() {
    assertThat(isBegun(survivor().birth(RESTORED).restoredCluster(RESTORED.clusterId()))).isTrue();
    assertThat(isBegun(aHealthyMember().birth(RESTORED).quorum(ALONE))).isTrue();
    assertThat(isBegun(aHealthyMember().birth(RESTORED).quorum(JOINED))).isFalse();
    assertThat(isBegun(survivor().birth(RESTORED))).isFalse();
    assertThat(isBegun(aHealthyMember().birth(restoredBy("x-k3s-m-2", 1)))).isFalse();
    assertThat(isBegun(aHealthyMember().birth(restoredBy("x-k3s-m-1", 3)))).isFalse();
  }

  private static FactsBuilder starting() {
    return survivor().birth(RESTORED).dataCluster(RESTORED.clusterId());
  }

  private static boolean mayBeStarting(FactsBuilder host) {
    return RestoreCheck.mayBeStarting(host.facts(), host.config);
  }

  @Test
  void onlyARestoredMemberThatRunsAloneIsAwaited() {
    assertThat(mayBeStarting(starting())).isTrue();
    assertThat(mayBeStarting(starting().service(Status.STOPPED))).isFalse();
    assertThat(mayBeStarting(starting().healthy())).isFalse();
    assertThat(mayBeStarting(starting().page(1, JOINED))).isFalse();
    assertThat(mayBeStarting(starting().dataCluster(EARLIER_BIRTH.clusterId()))).isFalse();
    assertThat(mayBeStarting(survivor())).isFalse();
  }
}
