package io.github.etcdbootstrap.member.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.SyncProgress;
import io.github.etcdbootstrap.core.port.MembershipChanges.CallAnswer;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.facts.VoterNote;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FactsBuilder;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes of the list of members, and the checks before them. */
class MemberChangeTest {
  private static final MemberList WHOLE =
      ExampleCluster.list(ExampleCluster.BIRTH, List.of(1, 2, 3));
  private static final EtcdId OWN = ExampleCluster.ownId(ExampleCluster.BIRTH);
  private static final MemberList OTHERS = WHOLE.without(OWN);
  private static final String URL = WHOLE.members().get(0).peerUrls().get(0);
  private static final EtcdId NEW = ExampleCluster.ADDED_ID;
  private static final Mark.Details DETAILS =
      new Mark.Details(
          ExampleCluster.BIRTH.token(),
          ExampleCluster.BIRTH.clusterId(),
          ExampleCluster.INSTALL_ID,
          "now");
  private static final LockGuard.Holder HOLDER =
      new LockGuard.Holder(ExampleCluster.member(1).name(), ExampleCluster.INSTALL_ID);

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @BeforeEach
  void healthy() {
    world.host.addGroup("etcd");
    world.host.addUser("etcd", "etcd");
    world.host.makeFolder(Layout.MARKS, new Ownership("etcd", "etcd", 0750));
    world.cluster.members = Optional.of(OTHERS);
    allWell();
  }

  @Test
  void theMarkIsWrittenRightAfterTheIdIsKnown() {
    world.cluster.calls = call -> listed(new ListedMember(NEW, "", List.of(URL), List.of(), true));

    assertThat(add()).isEqualTo(ChangeResult.DONE_LOOK_AGAIN);
    String mark = "x-k3s-m-1-" + NEW + ".intended";
    assertThat(world.host.list(Layout.MARKS)).containsExactly(mark);
    assertThat(world.seed.files).containsKey("members/" + mark);
  }

  /** The ID comes from the list, since the answer may belong to another call. */
  @Test
  void withoutALearnerAtOurUrlThereIsNoNewId() {
    world.cluster.calls = call -> new CallAnswer(CallAnswer.Kind.REFUSED, "peer URL exists");
    assertThat(catchThrowableOfType(RefusedChange.class, this::add)).isNotNull();

    world.cluster.calls = call -> listed(new ListedMember(NEW, "", List.of(URL), List.of(), false));
    assertThat(add()).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.host.list(Layout.MARKS)).isEmpty();
  }

  @Test
  void aHostWhoseEtcdRunsOrHasDataIsNotAdded() {
    world.host.pids = List.of(812L);
    assertThat(add()).isEqualTo(ChangeResult.LOOK_AGAIN);

    world.host.pids = List.of();
    world.writeLog();
    assertThat(add()).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.cluster.made).isEmpty();
  }

  /** The run waits as long as there is progress, and three minutes more. */
  @Test
  void progressExtendsTheWait() {
    MemberList list = learning();
    world.cluster.calls = call -> new CallAnswer(CallAnswer.Kind.NOT_IN_SYNC, "not in sync");
    for (int minute = 1; minute <= 9; minute++) {
      int now = minute;
      world.clock.after(
          Duration.ofMinutes(minute),
          () -> world.cluster.arrival = new SyncProgress(now * 100, false));
    }

    RefusedChange late =
        catchThrowableOfType(
            RefusedChange.class,
            () -> new MemberChange.PromoteMember(HOLDER, NEW, list).apply(world.world()));

    assertThat(late.refusal().reason()).contains("the promotion of x-k3s-m-1", "not in sync");
    assertThat(world.clock.sinceStart())
        .isBetween(Duration.ofMinutes(12), Duration.ofMinutes(12).plusSeconds(5));
    assertThat(world.report.waits).contains("for this member to catch up: 900 of 4000");
  }

  /** Until a snapshot is complete no entry is applied, and 1.5 GB take a card minutes. */
  @Test
  void receivingASnapshotIsProgress() {
    MemberList list = learning();
    world.cluster.calls = call -> new CallAnswer(CallAnswer.Kind.NOT_IN_SYNC, "not in sync");
    world.cluster.arrival = new SyncProgress(0, true);
    world.clock.after(Duration.ofMinutes(20), () -> world.cluster.arrival = SyncProgress.NOTHING);

    assertThatThrownBy(() -> new MemberChange.PromoteMember(HOLDER, NEW, list).apply(world.world()))
        .isInstanceOf(RefusedChange.class);
    assertThat(world.clock.sinceStart()).isCloseTo(Duration.ofMinutes(23), Duration.ofSeconds(5));
    assertThat(world.report.waits).contains("for this member to catch up: it receives a snapshot");
  }

  /** An interrupted transfer starts again, possibly without end. */
  @Test
  void theWaitForASnapshotIsLimited() {
    world.cluster.arrival = new SyncProgress(0, true);
    world.cluster.calls = call -> new CallAnswer(CallAnswer.Kind.NOT_IN_SYNC, "not in sync");

    assertThatThrownBy(
            () -> new MemberChange.PromoteMember(HOLDER, NEW, learning()).apply(world.world()))
        .isInstanceOf(RefusedChange.class);
    assertThat(world.clock.sinceStart()).isCloseTo(Duration.ofMinutes(63), Duration.ofSeconds(5));
  }

  @Test
  void aLearnerVotesOnceItHasCaughtUp() {
    MemberList list = learning();
    world.cluster.calls = call -> new CallAnswer(CallAnswer.Kind.NOT_IN_SYNC, "not in sync");
    world.clock.after(
        Duration.ofSeconds(7),
        () ->
            world.cluster.calls =
                call -> listed(new ListedMember(NEW, "x-k3s-m-1", List.of(URL), List.of(), false)));

    assertThat(new MemberChange.PromoteMember(HOLDER, NEW, list).apply(world.world()))
        .isEqualTo(ChangeResult.DONE);
    assertThat(world.host.look(Layout.VOTER).content())
        .contains(Content.of(NEW + " " + URL + "\n"));
  }

  /** The note about the old ID does not apply to the new one. */
  @Test
  void aNewMemberDoesNotVoteYet() {
    world.host.write(VoterNote.note(OWN, URL));
    world.cluster.calls = call -> listed(new ListedMember(NEW, "", List.of(URL), List.of(), true));

    add();

    assertThat(world.host.look(Layout.VOTER).is(FileState.Kind.ABSENT)).isTrue();
  }

  @Test
  void aLeavingMemberWaitsUntilAllOthersKnow() {
    List.of(2, 3).forEach(n -> page(n, WHOLE));
    world.clock.after(Duration.ofSeconds(2), () -> page(2, OTHERS));
    world.clock.after(Duration.ofSeconds(6), () -> page(3, OTHERS));

    new MemberChange.AwaitRemoval(HOLDER, OWN, ExampleCluster.config().others())
        .apply(world.world());

    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(6));
    assertThat(world.report.waits).contains("for x-k3s-m-3 to know that this member was removed");
  }

  /** The lock is written through the other members. An interrupted run has lost its own. */
  @Test
  void aLaterRunConfirmsARemovalWithItsOwnLock() {
    page(2, OTHERS);
    page(3, OTHERS);
    world.cluster.lock = new Cluster.LockAnswer(Cluster.LockAnswer.Kind.NO_QUORUM, "");
    world.clock.after(Duration.ofSeconds(4), () -> world.cluster.lock = Cluster.LockAnswer.HELD);

    new MemberChange.AwaitRemoval(HOLDER, OWN, ExampleCluster.config().others())
        .apply(world.world());

    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(4));
    assertThat(world.cluster.made).containsExactly("lock", "unlock");
  }

  /** A silent member may not know of the removal, so etcd keeps running here. */
  @Test
  void aSilentMemberDoesNotConfirmARemoval() {
    page(2, OTHERS);

    assertThatThrownBy(
            () ->
                new MemberChange.AwaitRemoval(HOLDER, OWN, ExampleCluster.config().others())
                    .apply(world.world()))
        .isInstanceOf(HostFailure.class)
        .hasMessage("x-k3s-m-3 does not know yet that member %s was removed".formatted(OWN));
    assertThat(world.clock.sinceStart()).isGreaterThanOrEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void theOthersAreCheckedTwice() {
    world.cluster.members = Optional.of(WHOLE);

    assertThat(prove()).isEqualTo(ChangeResult.DONE);
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));
    assertThat(world.cluster.made).containsExactly("lock");
  }

  /** The 5 s between the checks can be used, for example for an installation. */
  @Test
  void anOldFirstCheckNeedsNoWaitBeforeTheSecond() {
    world.cluster.members = Optional.of(WHOLE);
    world.clock.sleep(Duration.ofSeconds(4));

    assertThat(prove()).isEqualTo(ChangeResult.DONE);
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));

    world.clock.sleep(Duration.ofMinutes(1));
    assertThat(prove()).isEqualTo(ChangeResult.DONE);
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(65));
  }

  @Test
  void aFailedSecondCheckPreventsTheChange() {
    world.cluster.members = Optional.of(WHOLE);
    world.clock.after(
        Duration.ofSeconds(4), () -> world.cluster.statuses.set(2, status(3, 0, "no answer")));

    assertThat(prove()).as("the problem may be temporary").isEqualTo(ChangeResult.LOOK_AGAIN);
  }

  @Test
  void anAlarmBetweenTheChecksPreventsTheChange() {
    world.cluster.members = Optional.of(WHOLE);
    world.clock.after(
        Duration.ofSeconds(4),
        () -> world.cluster.statuses.set(2, status(3, 0, "memberID:2 alarm:NOSPACE ")));

    RefusedChange refused = catchThrowableOfType(RefusedChange.class, this::prove);

    assertThat(refused.refusal().reason()).startsWith(Phrases.WRITES_FAIL + " alarm NOSPACE");
  }

  @Test
  void aListThatChangesBetweenTheChecksLeadsToANewLook() {
    world.cluster.members = Optional.of(WHOLE);
    world.clock.after(Duration.ofSeconds(4), () -> world.cluster.members = Optional.of(OTHERS));

    assertThat(prove()).isEqualTo(ChangeResult.LOOK_AGAIN);
  }

  @Test
  void aSuccessfulRunByAPersonClearsTheUnattendedReplacement() {
    new MemberChange.RememberUnattended(HOLDER, Optional.of(OWN)).apply(world.world());
    assertThat(world.cluster.replacedUnattended).containsExactly(Map.entry(HOLDER.name(), OWN));
    FileState noted = world.host.look(Layout.REPLACED_UNATTENDED);
    FactsBuilder host = FactsBuilder.aHealthyMember().file(Layout.REPLACED_UNATTENDED, noted);

    assertThat(host.plan().changes())
        .singleElement()
        .isInstanceOf(MemberChange.RememberUnattended.class);
    assertThat(host.options(new RunOptions(false, false, false, true)).plan().changes()).isEmpty();

    new MemberChange.RememberUnattended(HOLDER, Optional.empty()).apply(world.world());
    assertThat(world.cluster.replacedUnattended).isEmpty();
    assertThat(world.host.look(Layout.REPLACED_UNATTENDED).is(FileState.Kind.ABSENT)).isTrue();
  }

  /** The time of the first check. */
  private static final Duration FIRST = Duration.ZERO;

  private ChangeResult prove() {
    return new MemberChange.Prove(HOLDER, OWN, WHOLE, FIRST, QuorumCheck.Purpose.REPLACE)
        .apply(world.world());
  }

  private ChangeResult add() {
    return new MemberChange.AddLearner(
            HOLDER, URL, OTHERS, DETAILS, Layout.member(ExampleCluster.DATA), true)
        .apply(world.world());
  }

  private MemberList learning() {
    listed(new ListedMember(NEW, "x-k3s-m-1", List.of(URL), List.of(), true));
    return world.cluster.members.orElseThrow();
  }

  private CallAnswer listed(ListedMember own) {
    world.cluster.members =
        Optional.of(
            new MemberList(
                OTHERS.clusterId(),
                Stream.concat(OTHERS.members().stream(), Stream.of(own)).toList()));
    return CallAnswer.DONE;
  }

  private void page(int number, MemberList list) {
    world.cluster.page(number, Cluster.PeerPage.Answer.FORMED, list);
  }

  private void allWell() {
    world.cluster.statuses.clear();
    List.of(1, 2, 3).forEach(n -> world.cluster.statuses.add(status(n, 4000)));
  }

  private static Cluster.MemberStatus status(int number, long applied, String... errors) {
    return status(WHOLE.members().get(number - 1), applied, errors);
  }

  private static Cluster.MemberStatus status(ListedMember member, long applied, String... errors) {
    StatusBuilder status =
        StatusBuilder.of(ExampleCluster.BIRTH.clusterId(), member).raft(0, 0, applied);
    return errors.length == 0
        ? status.build()
        : status.silent(Contact.NO_ANSWER, String.join("; ", errors)).build();
  }
}
