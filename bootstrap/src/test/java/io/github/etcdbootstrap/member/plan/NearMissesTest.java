package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.ADDED_ID;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.EARLIER_BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.ownId;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.anInstalledHost;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Mark.State;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.membership.Decision;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import io.github.etcdbootstrap.member.membership.LeaveCheck;
import io.github.etcdbootstrap.member.membership.MembershipTable;
import io.github.etcdbootstrap.member.membership.RemovalCheck;
import io.github.etcdbootstrap.member.membership.TwoClusters;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Facts that fit a row of the membership table but for one condition, which must be enough. */
class NearMissesTest {
  private static final NodeConfig CONFIG = ExampleCluster.config();
  private static final String OWN_URL = "https://192.168.7.11:2380";
  private static final String OTHER_URL = "https://192.168.7.21:2380";

  private static int row(FactsBuilder host) {
    return MembershipTable.decide(host.facts(), host.config).row();
  }

  private static Decision decision(FactsBuilder host) {
    return MembershipTable.decide(host.facts(), host.config).decision();
  }

  private static Evidence evidence(FactsBuilder host) {
    return Evidence.of(host.facts(), host.config);
  }

  private static Birth observed(Birth birth) {
    return Birth.observed(
        birth.token(), birth.founders(), birth.clusterId(), birth.when(), birth.by());
  }

  private static boolean listens(FactsBuilder host, Birth created) {
    host.options(RunOptions.NONE.withNewBirth(Optional.of(created.token())));
    return ((Decision.StartFounder) decision(host)).listen();
  }

  @Test
  void aFounderListensForItsClusterUnlessThisRunHasCreatedIt() {
    assertThat(listens(anInstalledHost(), BIRTH)).isFalse();
    assertThat(listens(anInstalledHost(), EARLIER_BIRTH)).isTrue();
    assertThat(listens(anInstalledHost().mark(State.INTENDED), BIRTH)).isTrue();
    assertThat(
            listens(
                anInstalledHost().seedMark(ExampleCluster.unreadableMark(2, State.INTENDED)),
                BIRTH))
        .isFalse();
  }

  @Test
  void anUnattendedRunFoundsTheFirstClusterWhateverHostsWereFound() {
    Mark found = new Mark("x-k3s-m-2", Optional.empty(), State.FOUND, Optional.empty());

    assertThat(decision(aBareHost().seedMark(found).options(RunOptions.UNATTENDED)))
        .isInstanceOf(Decision.StartFounder.class);
  }

  private static boolean hasRun(FactsBuilder host) {
    return evidence(host).hasRun(host.facts().seed().birth().orElseThrow());
  }

  /** Otherwise a refusal offers to move the birth aside. */
  @Test
  void onlyItsOwnTracesShowThatAClusterHasRun() {
    assertThat(hasRun(anInstalledHost().birth(observed(BIRTH)))).isTrue();
    assertThat(hasRun(anInstalledHost().mark(State.STARTED))).isTrue();
    assertThat(hasRun(anInstalledHost().mark(State.MET))).isFalse();
    assertThat(hasRun(anInstalledHost().earlierMark(State.STARTED))).isFalse();
    assertThat(hasRun(anInstalledHost().page(2, MemberLists.EARLIER))).isFalse();
  }

  private static FactsBuilder renamed(String listedName) {
    return aHealthyMember()
        .install("old")
        .quorum(MemberLists.renamed(MemberLists.ALL, 1, listedName));
  }

  private static boolean offersRenaming(FactsBuilder host) {
    return decision(host).toString().contains("to rename it");
  }

  /** That advice moves the member's data aside. */
  @Test
  void renamingIsOnlyOfferedIfTheOthersCanReplaceTheMember() {
    MemberList elsewhere =
        MemberLists.renamed(MemberLists.moved(MemberLists.ALL, 1, "192.168.7.21"), 1, "old");

    assertThat(offersRenaming(renamed("old"))).isTrue();
    assertThat(offersRenaming(renamed("old").dead(2))).isFalse();
    assertThat(offersRenaming(renamed("old").withoutQuorum())).isFalse();
    assertThat(offersRenaming(renamed("old").keptSeed())).isFalse();
    assertThat(offersRenaming(renamed("old").quorum(elsewhere))).isFalse();
    assertThat(offersRenaming(renamed("other"))).isFalse();
  }

  @Test
  void noAdviceGivesUpTheDataOfASurvivorOrOfAMajority() {
    Facts survivor = aHealthyMember().withoutLeader().page(2, MemberLists.ALL).facts();
    FactsBuilder foreign =
        aHealthyMember()
            .data(Data.Kind.FOREIGN)
            .dataCluster(ExampleCluster.FOREIGN_CLUSTER)
            .page(1, MemberLists.FOREIGN);

    for (Facts facts : List.of(survivor, aHealthyMember().facts())) {
      assertThat(Spelled.texts(DisasterRecovery.ofSurvivor(facts, CONFIG)))
          .contains("last. On x-k3s-m-1:");
    }
    assertThat(decision(foreign).toString()).contains("do not need this data");
    assertThat(decision(foreign.page(2, MemberLists.FOREIGN)).toString())
        .doesNotContain("do not need this data");
  }

  @Test
  void dataWhoseMemberHasNoNameYetIsNotAnothers() {
    MemberList list =
        MemberLists.unstarted(MemberLists.moved(MemberLists.ALL, 1, "192.168.7.21"), 1);

    assertThat(row(aHealthyMember().quorum(list))).isEqualTo(6);
  }

  @Test
  void aClusterThatThisOneHasReplacedIsNotForeign() {
    Lineage.GivenUp replaced = new Lineage.GivenUp(ExampleCluster.FOREIGN_CLUSTER, BIRTH, 1);
    FactsBuilder host = aHealthyMember().page(2, MemberLists.ALL).page(3, MemberLists.FOREIGN);

    assertThat(evidence(host).foreignPeer()).isPresent();
    assertThat(evidence(host.lineage(2, BIRTH.clusterId(), 1, replaced)).foreignPeer()).isEmpty();
  }

  @Test
  void anUnattendedReplacementThatRemovedNothingDoesNotCount() {
    FactsBuilder host =
        anInstalledHost().mark(State.STARTED).quorum(1, 2, 3).options(RunOptions.UNATTENDED);

    assertThat(decision(host.replacedUnattended(ownId(BIRTH))))
        .isInstanceOf(Decision.Replace.class);
  }

  @Test
  void aLeaveIsFinishedFromANewCardOrAfterAnInterruption() {
    Facts removed = aHealthyMember().quorum(MemberLists.WITHOUT_FIRST).facts();
    Facts marked = aHealthyMember().mark(State.LEFT).facts();
    Facts done = aBareHost().birth().mark(State.LEFT).facts();

    assertThat(LeaveCheck.decide(aBareHost().birth().quorum(1, 2, 3).facts(), CONFIG))
        .isInstanceOf(Decision.Leave.class);
    assertThat(LeaveCheck.decide(removed, CONFIG)).isInstanceOf(Decision.Leave.class);
    assertThat(LeaveCheck.decide(marked, CONFIG)).isInstanceOf(Decision.Leave.class);
    assertThat(LeaveCheck.decide(done, CONFIG)).isInstanceOf(Decision.Keep.class);
  }

  private static FactsBuilder lateFounder() {
    return anInstalledHost().notShared("is on the card").page(2, FORMED, 2, 3).quorum(2, 3);
  }

  @Test
  void withoutASharedSeedALateFounderMustHaveMetTheOthers() {
    assertThat(row(lateFounder().cardMark(State.MET))).isEqualTo(10);
    assertThat(row(lateFounder().cardMark(State.INTENDED))).isEqualTo(14);
    assertThat(row(lateFounder().earlierBirth().earlierMark(State.MET))).isEqualTo(14);
    Mark ofOtherCard = ExampleCluster.mark(BIRTH, State.MET, ExampleCluster.OTHER_INSTALL_ID);
    assertThat(row(lateFounder().seedMark(ofOtherCard))).isEqualTo(14);
  }

  private static FactsBuilder trustedCopy() {
    return anInstalledHost()
        .data(Data.Kind.COPY)
        .options(new RunOptions(false, false, true, false));
  }

  @Test
  void onlyAnIntactCopyWithAnIntactBirthIsTrusted() {
    assertThat(row(trustedCopy())).isEqualTo(9);
    assertThat(row(trustedCopy().mark(State.STARTED).data(Data.Kind.NONE))).isEqualTo(17);
    assertThat(row(trustedCopy().damage("its log is cut").data(Data.Kind.COPY))).isEqualTo(17);
    assertThat(row(trustedCopy().withoutBirth().unreadableBirth())).isEqualTo(17);
  }

  private static FactsBuilder madeByHand() {
    return aBareHost()
        .data(Data.Kind.VALID)
        .dataCluster(BIRTH.clusterId())
        .dataId(ownId(BIRTH))
        .service(Status.STARTED, 812)
        .quorum(1, 2, 3);
  }

  @Test
  void aTakeOverNeedsTheSeedAndNoRecordOfAnotherBirth() {
    Mark ofOtherCluster = ExampleCluster.mark(EARLIER_BIRTH, State.STARTED, Mark.UNKNOWN_CARD);

    assertThat(row(madeByHand().earlierBirth().earlierMark(State.STARTED))).isEqualTo(7);
    assertThat(row(madeByHand().keptSeed())).isEqualTo(8);
    assertThat(row(madeByHand().cardMark(ofOtherCluster))).isEqualTo(17);
    assertThat(row(madeByHand().cardMark(State.STARTED))).isEqualTo(17);
  }

  @Test
  void aMemberThatWasAddedAgainStartsUnlessItsDataIsDamaged() {
    MemberList list = MemberLists.unstarted(MemberLists.replaced(MemberLists.ALL, 1, ADDED_ID), 1);
    Mark intended =
        ExampleCluster.mark(
            CONFIG.self(), ADDED_ID, BIRTH, State.INTENDED, ExampleCluster.INSTALL_ID);

    assertThat(row(aHealthyMember().cardMark(intended).quorum(list))).isEqualTo(13);
    assertThat(row(anInstalledHost().cardMark(intended).quorum(list).data(Data.Kind.CORRUPT)))
        .isEqualTo(14);
  }

  @Test
  void theKeptSeedPromotesNoLearner() {
    FactsBuilder learner = aHealthyMember().quorum(MemberLists.learner(MemberLists.ALL, 1));

    assertThat(decision(learner)).isInstanceOf(Decision.Promote.class);
    assertThat(decision(learner.keptSeed())).isInstanceOf(Decision.Keep.class);
  }

  @Test
  void restoredDataNeverReplacesValidData() {
    FactsBuilder host = aHealthyMember().restoredCluster(BIRTH.clusterId());

    assertThat(decision(host)).isInstanceOf(Decision.Keep.class);
  }

  @Test
  void aRejoinKeepsTheOnlyClusterWithAQuorum() {
    FactsBuilder host =
        aHealthyMember()
            .birth(observed(BIRTH))
            .earlierBirth()
            .data(Data.Kind.EARLIER)
            .dataCluster(EARLIER_BIRTH.clusterId())
            .page(1, MemberLists.EARLIER)
            .page(2, MemberLists.EARLIER)
            .page(3, FORMED)
            .options(new RunOptions(false, true, false, false));

    assertThat(row(host)).isEqualTo(3);
  }

  private static Lineage running(Birth cluster, Birth... replaced) {
    List<Lineage.GivenUp> before =
        Stream.of(replaced).map(old -> new Lineage.GivenUp(old.clusterId(), cluster, 1)).toList();
    return new Lineage(CONFIG.self(), cluster.clusterId(), replaced.length == 0, 1, before);
  }

  private static boolean areTwoClusters(FactsBuilder host, Lineage... lineages) {
    return TwoClusters.among(List.of(lineages), host.facts().seed(), CONFIG).isPresent();
  }

  @Test
  void aClusterThatWasGivenUpItselfReplacesNoOther() {
    Lineage later = running(EARLIER_BIRTH, BIRTH);
    Lineage latest = running(ExampleCluster.UNKNOWN_BIRTH, EARLIER_BIRTH);

    assertThat(areTwoClusters(anInstalledHost(), running(BIRTH), later)).isTrue();
    assertThat(areTwoClusters(anInstalledHost().earlierBirth(), running(BIRTH), later)).isFalse();
    assertThat(areTwoClusters(anInstalledHost(), running(BIRTH), later, latest)).isFalse();
    assertThat(areTwoClusters(anInstalledHost().earlierBirth(), running(EARLIER_BIRTH))).isFalse();
  }

  @Test
  void aListedMemberIsKnownByItsIdOrItsAddress() {
    ListedMember moved = ExampleCluster.listed(ownId(BIRTH), "", OTHER_URL, false);
    ListedMember added = ExampleCluster.listed(ADDED_ID, "", OTHER_URL, false);
    NodeConfig named = ExampleCluster.config(ExampleCluster.named(), 1);

    assertThat(evidence(anInstalledHost()).isOwn(moved)).isTrue();
    assertThat(evidence(anInstalledHost().birth(observed(BIRTH))).isOwn(moved)).isFalse();
    assertThat(evidence(anInstalledHost().joinedAs(ADDED_ID)).isOwn(added)).isTrue();
    for (String url : List.of(OWN_URL, named.endpoints().advertisePeer())) {
      assertThat(evidence(aBareHost(named)).isOwn(ExampleCluster.listed(ADDED_ID, "", url, false)))
          .isTrue();
    }
  }

  @Test
  void aDamagedRecordOfLeavingCountsByTheIdOfTheData() {
    Mark left = new Mark("x-k3s-m-1", Optional.of(ADDED_ID), State.LEFT, Optional.empty());
    Mark ofEarlier = ExampleCluster.mark(EARLIER_BIRTH, State.LEFT, ExampleCluster.INSTALL_ID);

    assertThat(evidence(anInstalledHost().cardMark(left).dataId(ADDED_ID)).hasLeft()).isTrue();
    assertThat(evidence(anInstalledHost().cardMark(left)).hasLeft()).isFalse();
    assertThat(
            evidence(anInstalledHost().cardMark(ofEarlier).dataId(ownId(EARLIER_BIRTH))).hasLeft())
        .isFalse();
  }

  @Test
  void onlyMembersOfTheSeedsClusterCountAsRunning() {
    FactsBuilder host = anInstalledHost().page(2, MemberLists.FOREIGN).page(3, MemberLists.ALL);

    assertThat(evidence(host).running()).containsExactly(ExampleCluster.member(3));
    assertThat(evidence(host).voters(EARLIER_BIRTH.clusterId()).areListed()).isFalse();
    assertThat(evidence(host.withoutBirth()).running()).hasSize(2);
    assertThat(evidence(host).isMajorityRunning()).isFalse();
  }

  @Test
  void aMemberThatIsListedTwiceNeitherLeavesNorIsRemoved() {
    ListedMember again = ExampleCluster.listed(ADDED_ID, "x-k3s-m-1", OTHER_URL, true);
    Facts facts = aHealthyMember().quorum(MemberLists.with(MemberLists.ALL, again)).facts();

    assertThat(LeaveCheck.decide(facts, CONFIG).toString()).contains("2 times");
    assertThat(RemovalCheck.decide(facts, CONFIG, "x-k3s-m-1").toString()).contains("2 times");
  }

  /** The first member is the one to change. Those beyond the started ones still answer. */
  @ParameterizedTest
  @CsvSource({
    "REPLACE, 2, 2, 2, false",
    "REPLACE, 3, 3, 3, true",
    "REPLACE, 3, 2, 3, false",
    "REPLACE, 4, 4, 3, false",
    "REPLACE, 5, 5, 4, true",
    "LEAVE, 1, 1, 1, false",
    "LEAVE, 2, 2, 2, true",
    "LEAVE, 5, 5, 4, false",
    "JOIN, 1, 1, 1, true"
  })
  void aChangeOfMembersKeepsTheQuorum(
      QuorumCheck.Purpose purpose, int voters, int started, int up, boolean isSafe) {
    Birth birth = ExampleCluster.birth(ExampleCluster.spec(voters), "0b1e55ed");
    MemberList list = ExampleCluster.list(birth, List.of(1, 2, 3, 4, 5).subList(0, started));
    List<Cluster.MemberStatus> statuses =
        list.members().stream()
            .limit(up)
            .map(member -> StatusBuilder.of(list.clusterId(), member).build())
            .toList();

    assertThat(new QuorumCheck(list, statuses, ownId(birth)).refusal(purpose).isEmpty())
        .isEqualTo(isSafe);
  }
}
