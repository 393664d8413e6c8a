package io.github.etcdbootstrap.member.change;

import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.INSTALL_ID;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.UNKNOWN_BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.ownId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.spy;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a first start, the only one without data. */
class FirstStartTest {
  private static final HostPath MEMBER = Layout.member(ExampleCluster.DATA);
  private static final NodeFile PERMIT =
      new NodeFile(Layout.FIRST, Content.of("# permit\n"), MarkWriter.OWNERSHIP);

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());
  private final Mark intended = ExampleCluster.mark(BIRTH, Mark.State.INTENDED, INSTALL_ID);
  private final Mark started = ExampleCluster.mark(BIRTH, Mark.State.STARTED, INSTALL_ID);

  @BeforeEach
  void installed() {
    world.host.addGroup("etcd");
    world.host.addUser("etcd", "etcd");
    world.host.makeFolder(Layout.MARKS, new Ownership("etcd", "etcd", 0750));
    world.host.makeFolder(ExampleCluster.DATA, new Ownership("etcd", "etcd", 0700));
  }

  @Test
  void theStartSucceedsIfTheLogHasTheIntendedId() {
    world.clock.after(Duration.ofSeconds(20), world::writeLog);
    world.clock.after(Duration.ofSeconds(22), () -> ownPage(ExampleCluster.list(BIRTH, List.of())));

    assertThat(confirm()).isEqualTo(ChangeResult.DONE);
    assertThat(world.host.look(Layout.MARKS.child(started.fileName())).content())
        .contains(started.toContent());
    assertThat(world.seed.files)
        .containsEntry("members/" + started.fileName(), started.toContent());
    assertThat(world.host.commands).isEmpty();
  }

  /** Nothing can be marked without the ID. The next run reads it from the log. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEtcdThatDoesNotTellItsIdIsStopped(boolean hasPage) {
    world.writeLog();
    if (hasPage) {
      ownPage(ExampleCluster.list(BIRTH, List.of()));
      world.cluster.ownId = Optional::empty;
    } else {
      world.cluster.ownId = () -> Optional.of(ownId(BIRTH));
    }

    assertThatThrownBy(this::confirm)
        .isInstanceOf(HostFailure.class)
        .hasMessage("etcd did not show within 60 s which member it is; it is stopped");
    assertThat(world.clock.sinceStart()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(61));
    assertThat(world.host.commands).containsExactly("stop");
    assertThat(world.host.list(MEMBER.child("wal"))).containsExactly("0-0.wal");
    assertThat(world.host.list(Layout.MARKS)).isEmpty();
    assertThat(world.seed.files.keySet()).noneMatch(n -> n.endsWith(".started"));
  }

  @Test
  void withoutALogInTimeTheServiceIsStoppedAndThePermitDeleted() {
    world.host.makeFolder(Layout.FIRST_FOLDER, Ownership.root(0750));
    world.host.write(PERMIT);
    world.host.makeFolder(Layout.LOGS, Ownership.root(0750));
    world.host.write(
        new NodeFile(Layout.SERVICE_LOG, Content.of("panic: x-k3s-m-3\n"), Ownership.root(0640)));

    assertThatThrownBy(this::confirm)
        .isInstanceOf(HostFailure.class)
        .hasMessage(
            "etcd did not create its data within 60 s of its first start: it says "
                + "\"panic: x-k3s-m-3\"")
        .extracting(e -> Spelled.text(((HostFailure) e).problem().remedy()))
        .asString()
        .endsWith("; etcd was stopped again");
    assertThat(world.clock.sinceStart()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(61));
    assertThat(world.host.commands).containsExactly("stop");
    assertThat(world.host.look(Layout.FIRST)).isEqualTo(FileState.ABSENT);
    assertThat(world.seed.files.keySet()).noneMatch(n -> n.endsWith(".started"));
    assertThat(world.host.list(Layout.MARKS)).isEmpty();
  }

  /** The member may have started to vote since the last look, and may be needed. */
  @Test
  void aServiceThatHasALogByNowIsNotStopped() {
    Change stop =
        new ServiceChange.StopService(
            Layout.SERVICE, "it has no data", Optional.empty(), Optional.of(MEMBER));
    world.writeLog();

    assertThat(stop.apply(world.world())).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.host.commands).isEmpty();
  }

  /** The current birth would count as one that was given up if there were a copy next to it. */
  @Test
  void theBirthOfAnotherHostIsNotKeptAsAnEarlierOne() {
    world.seed.files.put(Birth.FILE, BIRTH.toContent());
    for (String old : List.of("birth-1.yml", "birth-2.yml")) {
      new FirstStartChange.ReplaceBirth("", Optional.of(old), UNKNOWN_BIRTH).apply(world.world());
    }

    assertThat(world.seed.files)
        .containsEntry(Birth.FILE, UNKNOWN_BIRTH.toContent())
        .containsEntry("birth-1.yml", BIRTH.toContent())
        .doesNotContainKey("birth-2.yml");
  }

  /**
   * The log appeared while etcd was being stopped. So the ID has run, and that must be remembered.
   */
  @Test
  void aLogThatComesTooLateIsMarked() {
    world.host.onStop = world::writeLog;

    assertThatThrownBy(this::confirm).isInstanceOf(HostFailure.class);
    assertThat(FirstStart.hasWal(world.world(), MEMBER)).isTrue();
    assertThat(world.host.files.keySet()).anyMatch(p -> p.isUnder(MEMBER));
  }

  @Test
  void anEtcdThatIsNotTheIntendedMemberIsStopped() {
    world.host.onStop = () -> assertThat(world.host.list(MEMBER.child("wal"))).isNotEmpty();
    world.writeLog();
    ownPage(ExampleCluster.list(UNKNOWN_BIRTH, List.of()));

    assertThatThrownBy(this::confirm)
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining(
            "etcd started with a member ID that differs from the one in " + started.fileName());
    assertThat(world.host.commands).containsExactly("stop");
    assertThat(world.host.look(MEMBER)).isEqualTo(FileState.ABSENT);
    assertThat(world.host.list(ASIDE.child("wal"))).containsExactly("0-0.wal");
    assertThat(world.host.list(Layout.MARKS)).isEmpty();
  }

  /** The members' list has the intended ID, but another member runs here. */
  @Test
  void anEtcdWithAnotherIdInTheSameClusterIsStoppedToo() {
    world.writeLog();
    ownPage(ExampleCluster.list(BIRTH, List.of()));
    world.cluster.ownId =
        () -> Optional.of(ExampleCluster.list(BIRTH, List.of()).members().get(1).id());

    assertThatThrownBy(this::confirm)
        .hasMessageContaining("etcd started with a member ID that differs");
  }

  @Test
  void aMarkIsWrittenToTheSeedBeforeTheCard() {
    FakeSeed pulled = spy(new FakeSeed());
    doThrow(new HostFailure("the stick was pulled", "put it back")).when(pulled).put(any(), any());
    FakeWorld without = new FakeWorld(ExampleCluster.config(), pulled);

    assertThatThrownBy(() -> MarkWriter.write(without.world(), intended, true))
        .hasMessage("the stick was pulled");
    assertThat(without.host.list(Layout.MARKS)).isEmpty();
  }

  @Test
  void aMarkIsNeverRewritten() {
    Content old = Content.of("written before\n");
    HostPath path = Layout.MARKS.child(intended.fileName());
    world.host.write(new NodeFile(path, old, MarkWriter.OWNERSHIP));
    world.seed.files.put("members/" + intended.fileName(), old);

    MarkWriter.write(world.world(), intended, true);

    assertThat(world.host.look(path).content()).contains(old);
    assertThat(world.seed.files).containsEntry("members/" + intended.fileName(), old);
  }

  @Test
  void aSeedThatIsNotSharedGetsNoMark() {
    assertThat(new FirstStartChange.WriteMark(intended, MEMBER, false).apply(world.world()))
        .isEqualTo(ChangeResult.DONE);
    assertThat(world.seed.files.keySet()).noneMatch(n -> n.startsWith("members/"));
    assertThat(world.host.list(Layout.MARKS)).containsExactly(intended.fileName());
  }

  /** etcd takes the ID that the peer which it asks has for its URL. */
  @Test
  void thePermitWaitsForAPeerThatIsBehind() {
    Cluster.MemberList behind = ExampleCluster.list(UNKNOWN_BIRTH, List.of());
    peerPage(behind);
    world.clock.after(
        Duration.ofSeconds(4), () -> peerPage(ExampleCluster.list(BIRTH, List.of(2))));

    assertThat(permitBesidePeers()).isEqualTo(ChangeResult.DONE);
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(4));
    assertThat(world.report.waits).contains("for x-k3s-m-2 to list this member");
  }

  @Test
  void aPeerThatStaysBehindPreventsThePermit() {
    peerPage(ExampleCluster.list(UNKNOWN_BIRTH, List.of()));

    assertThat(permitBesidePeers()).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.host.look(Layout.FIRST)).isEqualTo(FileState.ABSENT);
  }

  /** A power cut takes back what is not on the peer's disk. */
  @Test
  void peersHaveTheNewIdOnTheirDisksBeforeThePermit() {
    peerPage(ExampleCluster.list(BIRTH, List.of(2)));
    world.cluster.flushes = () -> world.clock.sinceStart().toSeconds() >= 3;

    assertThat(permitBesidePeers()).isEqualTo(ChangeResult.DONE);
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(3));
    assertThat(world.cluster.made).containsOnly("flush [x-k3s-m-2]");
    assertThat(world.report.waits).contains("for the other members to save that this is a member");
  }

  @Test
  void aPeerThatCannotWritePreventsThePermit() {
    peerPage(ExampleCluster.list(BIRTH, List.of(2)));
    world.cluster.flushes = () -> false;

    assertThat(permitBesidePeers()).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.host.look(Layout.FIRST)).isEqualTo(FileState.ABSENT);
  }

  /** The ID has run on another card meanwhile. */
  @Test
  void aMemberThatHasStartedElsewhereGetsNoPermit() {
    peerPage(ExampleCluster.list(BIRTH, List.of(1, 2)));

    assertThat(permitBesidePeers()).isEqualTo(ChangeResult.LOOK_AGAIN);
  }

  private ChangeResult permitBesidePeers() {
    return new FirstStartChange.PermitFirstStart(
            PERMIT, MEMBER, ownId(BIRTH), ExampleCluster.config().others(), true)
        .apply(world.world());
  }

  private void peerPage(Cluster.MemberList list) {
    world.cluster.page(2, PeerPage.Answer.FORMED, list);
  }

  @Test
  void thePermitBelongsToEtcdsAccount() {
    assertThat(
            new FirstStartChange.PermitFirstStart(PERMIT, MEMBER, ownId(BIRTH), List.of(), false)
                .apply(world.world()))
        .isEqualTo(ChangeResult.DONE);
    assertThat(world.host.look(Layout.FIRST_FOLDER).ownership())
        .contains(new Ownership("etcd", "etcd", 0750));
    assertThat(world.host.look(Layout.FIRST).content()).contains(PERMIT.content());
  }

  /** Since the last look, etcd or its log may have appeared. */
  @Test
  void aMemberThatRunsOrHasDataIsNotChanged() {
    List<Change> steps =
        List.of(
            new FirstStartChange.WriteMark(intended, MEMBER, true),
            new FirstStartChange.PermitFirstStart(PERMIT, MEMBER, ownId(BIRTH), List.of(), false),
            new FirstStartChange.MoveDataAside(
                MEMBER, ExampleCluster.DATA.child("aside").child("m"), false));
    world.writeLog();
    var before = new TreeMap<>(world.host.files);
    steps.forEach(s -> assertThat(s.apply(world.world())).isEqualTo(ChangeResult.LOOK_AGAIN));

    world.host.remove(Layout.wal(ExampleCluster.DATA).child("0-0.wal"));
    before.remove(Layout.wal(ExampleCluster.DATA).child("0-0.wal"));
    world.host.pids = List.of(812L);
    steps.forEach(s -> assertThat(s.apply(world.world())).isEqualTo(ChangeResult.LOOK_AGAIN));

    assertThat(world.host.files).isEqualTo(before);
  }

  @Test
  void missingDataIsNotMoved() {
    Change move =
        new FirstStartChange.MoveDataAside(
            MEMBER, ExampleCluster.DATA.child("aside").child("m"), true);

    assertThat(move.apply(world.world())).isEqualTo(ChangeResult.LOOK_AGAIN);
  }

  @Test
  void allDataIsMovedAside() {
    world.writeLog();
    HostPath aside = ExampleCluster.DATA.child("aside").child("member-1");

    assertThat(new FirstStartChange.MoveDataAside(MEMBER, aside, true).apply(world.world()))
        .isEqualTo(ChangeResult.DONE);
    assertThat(world.host.list(aside.child("wal"))).containsExactly("0-0.wal");
    assertThat(world.host.look(MEMBER)).isEqualTo(FileState.ABSENT);
  }

  @Test
  void theFirstHostCreatesTheBirth() {
    Change draw = new FirstStartChange.DrawBirth(FakeSeed.PLACE, BIRTH, INSTALL_ID, "draw");

    assertThat(draw.apply(world.world())).isEqualTo(ChangeResult.DONE);
    assertThat(draw.apply(world.world())).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.seed.files).containsEntry("birth.yml", BIRTH.toContent());
  }

  private static final HostPath ASIDE = ExampleCluster.DATA.child("aside").child("wrong-1");

  private ChangeResult confirm() {
    return new FirstStartChange.ConfirmStarted(
            started, ExampleCluster.member(1), MEMBER, ASIDE, true)
        .apply(world.world());
  }

  private void ownPage(Cluster.MemberList list) {
    world.cluster.page(1, PeerPage.Answer.EMPTY, list);
    world.cluster.ownId = () -> Optional.of(ownId(BIRTH));
  }
}
