package io.github.etcdbootstrap.member.change;

import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.ABSENT;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.MET;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.STARTED;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.UNSTARTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.spy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Founders.Meeting.Presence;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when one of three founders starts, for each state of the other two. */
class FoundersMeetingTest {
  private static final Mark MARK =
      ExampleCluster.mark(ExampleCluster.BIRTH, Mark.State.MET, ExampleCluster.INSTALL_ID);
  private static final Duration LISTENING = Duration.ofSeconds(10);
  private static final Change CHANGE =
      new FirstStartChange.MeetFounders(ExampleCluster.BIRTH, MARK, false, true);
  private static final HostPath CARD = Layout.MARKS.child(MARK.fileName());

  private final FakeWorld world = new FakeWorld(ExampleCluster.config(), spy(new FakeSeed()));
  private final List<List<Presence>> looks = new ArrayList<>();
  private final List<String> happened = new ArrayList<>();
  private Duration calledAfter = Duration.ofDays(1);

  @BeforeEach
  void installed() {
    world.host.addGroup("etcd");
    world.host.addUser("etcd", "etcd");
    world.host.makeFolder(Layout.MARKS, new Ownership("etcd", "etcd", 0750));
    world.cluster.meeting = birth -> new Told();
    world.cluster.meetingEnded = () -> happened.add("end");
  }

  /** Answers with one state after the other. The last one is repeated. */
  private final class Told implements Cluster.Meeting {
    private final Duration began = world.clock.sinceStart();
    private List<Presence> last = List.of();

    @Override
    public List<Presence> others() {
      List<Presence> now = looks.size() == 1 ? looks.get(0) : looks.remove(0);
      if (!now.equals(last)) {
        happened.add("look");
      }
      last = now;
      return now;
    }

    @Override
    public void sayMet() {
      assertThat(world.host.look(CARD).content())
          .as("the mark is written before others are told")
          .isPresent();
      happened.add("say met");
    }

    /** A caller that has named its cluster is not asked again. */
    @Override
    public Optional<String> joinedLater() {
      if (world.clock.sinceStart().compareTo(calledAfter) < 0) {
        return Optional.empty();
      }
      calledAfter = Duration.ofDays(1);
      return Optional.of("https://192.168.7.14:2380");
    }

    @Override
    public Duration listeningTime() {
      return world.clock.sinceStart().minus(began);
    }
  }

  @Test
  void aFounderStartsOnceAllHaveMet() {
    seeForALongTime(ABSENT, ABSENT);
    see(UNSTARTED, ABSENT);
    see(UNSTARTED, UNSTARTED);
    see(MET, UNSTARTED);
    see(MET, MET);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "look", "look", "say met", "look", "look", "end");
    assertThat(world.host.look(CARD).content()).contains(MARK.toContent());
    assertThat(world.seed.files.keySet()).noneMatch(n -> n.startsWith("members/"));
    assertThat(world.report.waits.stream().distinct())
        .containsExactly(
            "for x-k3s-m-2 (does not answer), x-k3s-m-3 (does not answer)",
            "for x-k3s-m-3 (does not answer)",
            "for x-k3s-m-2 (is waiting for others), x-k3s-m-3 (is waiting for others)",
            "for x-k3s-m-3 (is waiting for others)");
    assertThat(world.clock.sinceStart()).isEqualTo(LISTENING.plusMillis(800));
  }

  /** Nobody can have joined a birth that was just created. */
  @Test
  void foundersOfANewBirthDoNotListen() {
    see(UNSTARTED, UNSTARTED);
    see(MET, MET);

    var change = new FirstStartChange.MeetFounders(ExampleCluster.BIRTH, MARK, false, false);
    assertThat(change.apply(world.world())).isEqualTo(ChangeResult.DONE);
    assertThat(world.host.look(CARD).content()).contains(MARK.toContent());
    assertThat(world.clock.sinceStart()).isLessThan(Duration.ofSeconds(2));
  }

  /** The other founders need not be there at the same time. */
  @Test
  void aFounderHasToBeSeenOnlyOnce() {
    seeForALongTime(UNSTARTED, ABSENT);
    see(ABSENT, MET);
    see(MET, ABSENT);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "look", "say met", "look", "end");
  }

  @Test
  void theLastFounderStartsAfterItHasListened() {
    see(MET, MET);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "say met", "end");
  }

  @Test
  void aFounderThatHasMetAllMayStartAfterAnother() {
    see(UNSTARTED, MET);
    see(STARTED, ABSENT);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
  }

  /**
   * A founder has started, so all had met, and the mark on this card says that it was one of them.
   */
  @Test
  void theMarkOfAnEarlierRunShowsThatAFounderHasMetAll() {
    see(ABSENT, STARTED);

    assertThat(meet(true)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "end");
  }

  /** The others may have met before this run began. */
  @Test
  void afterANewRunAllFoundersMustBeSeenAgain() {
    seeForALongTime(MET, ABSENT);
    see(MET, UNSTARTED);
    see(MET, MET);

    assertThat(meet(true)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "look", "say met", "look", "end");
  }

  @Test
  void aRunningEtcdIsNoReasonToStartWithoutAMark() {
    see(ABSENT, ABSENT);
    see(ABSENT, STARTED);

    assertThatThrownBy(() -> meet(false))
        .isInstanceOf(RefusedChange.class)
        .hasMessage(
            "etcd already runs on x-k3s-m-3, but this card was not there when the "
                + "members first started");
    assertThat(world.host.look(CARD)).isEqualTo(FileState.ABSENT);
    assertThat(happened).containsExactly("look", "look");
  }

  /** This founder met another one before that started, and the third may still come. */
  @Test
  void aFounderThatStartsMeanwhileCountsAsMet() {
    see(MET, ABSENT);
    see(STARTED, ABSENT);
    see(STARTED, UNSTARTED);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
    assertThat(happened).containsExactly("look", "look", "look", "say met", "end");
  }

  @Test
  void aLonelyFounderWaitsTenMinutesAndNamesTheOthers() {
    see(UNSTARTED, ABSENT);

    assertThatThrownBy(() -> meet(false))
        .isInstanceOf(RefusedChange.class)
        .hasMessage(
            "the first start needs all members at the same time, but within 10 minutes not "
                + "all were there: x-k3s-m-3 (does not answer)")
        .extracting(e -> ((RefusedChange) e).refusal().evidence())
        .isEqualTo(List.of("x-k3s-m-2: is waiting for others", "x-k3s-m-3: does not answer"));
    assertThat(world.clock.sinceStart()).isBetween(Duration.ofMinutes(10), Duration.ofSeconds(602));
    assertThat(happened).doesNotContain("say met");
    assertThat(world.host.look(CARD)).isEqualTo(FileState.ABSENT);
    assertThat(world.report.waits)
        .last()
        .asString()
        .endsWith(": run etcd-bootstrap there too, and let port 2380 through its firewall");
  }

  /** Alpine mounts sticks read-only by a line of its own in /etc/fstab. */
  @Test
  void aReadOnlyMountOfTheSeedIsNamed() {
    see(UNSTARTED, ABSENT);
    HostPath stick = HostPath.of(FakeSeed.PLACE);
    Host.Mount mount = world.host.mounts.get(stick);
    world.host.mounts.put(
        stick,
        new Host.Mount(
            stick,
            mount.type(),
            false,
            mount.disks(),
            mount.serial(),
            mount.serialFile(),
            mount.freeBytes()));

    assertThatThrownBy(() -> meet(false))
        .extracting(e -> ((RefusedChange) e).refusal().toString())
        .asString()
        .contains("mount -o remount,rw " + FakeSeed.PLACE);
  }

  @Test
  void theUserCanShortenTheWait() {
    world.clock.patience = Optional.of(Duration.ofSeconds(90));
    see(UNSTARTED, ABSENT);

    assertThatThrownBy(() -> meet(false)).hasMessageContaining("within 90 s not all were there: ");
    assertThat(world.clock.sinceStart()).isLessThan(Duration.ofSeconds(92));
  }

  @Test
  void aFounderThatNeverMeetsAllIsNamed() {
    see(UNSTARTED, MET);

    assertThatThrownBy(() -> meet(false))
        .hasMessage(
            "the first start needs all members at the same time, but within 10 minutes not "
                + "all were there: x-k3s-m-2 (is waiting for others)");
  }

  @Test
  void aRunningEtcdLeadsToANewLook() {
    world.host.pids = List.of(812L);

    assertThat(meet(true)).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(happened).isEmpty();
  }

  /** `up` has brought another birth meanwhile, since members were added. */
  @Test
  void aReplacedBirthLeadsToANewLook() {
    seeForALongTime(UNSTARTED, UNSTARTED);
    see(MET, MET);
    Content other = ExampleCluster.UNKNOWN_BIRTH.toContent();
    world.clock.after(Duration.ofSeconds(5), () -> world.seed.files.put(Birth.FILE, other));

    assertThat(meet(false)).isEqualTo(ChangeResult.LOOK_AGAIN);
    assertThat(world.clock.sinceStart()).isLessThan(LISTENING);
    assertThat(happened).doesNotContain("say met");
  }

  /** The owner carries it from host to host while the first one waits. */
  @Test
  void theStickWithTheSeedMayBeTakenOut() {
    doThrow(new HostFailure("no stick", "plug it in")).when(world.seed).read(Birth.FILE);
    see(MET, MET);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
  }

  /** An old image's copy of the seed has only the members of that time. */
  @Test
  void aCallerThatJoinedLaterProvesThatThisMemberRan() {
    see(MET, MET);
    calledAfter = Duration.ofSeconds(3);

    assertThatThrownBy(() -> meet(false))
        .isInstanceOf(RefusedChange.class)
        .hasMessage(
            "x-k3s-m-1 has run before: https://192.168.7.14:2380, which "
                + Phrases.JOINED_ITS_CLUSTER_LATER
                + ", is calling it");
    Mark started = MARK.withState(Mark.State.STARTED);
    assertThat(world.host.look(Layout.MARKS.child(started.fileName())).content())
        .as("the mark for later runs, which nobody may call")
        .contains(started.toContent());
    assertThat(world.report.waits).containsOnly("to hear whether this cluster already runs");
  }

  /** The first look comes before any change: it does not count as a meeting and leaves no mark. */
  @Test
  void theMeetingBeforeTheChangesWritesNoMark() {
    see(UNSTARTED, ABSENT);
    see(UNSTARTED, UNSTARTED);
    Change look = new FirstStartChange.MeetFounders(ExampleCluster.BIRTH, MARK, true, true);

    assertThat(look.apply(world.world())).isEqualTo(ChangeResult.DONE);
    assertThat(happened).as("the meeting continues").containsExactly("look", "look");
    assertThat(look.leavesTrace()).isFalse();
    assertThat(world.host.look(CARD)).isEqualTo(FileState.ABSENT);
  }

  /** A member that joined later can also call while this host is being prepared. */
  @Test
  void theTimeBeforeTheChangesCountsAsListening() {
    see(UNSTARTED, UNSTARTED);
    new FirstStartChange.MeetFounders(ExampleCluster.BIRTH, MARK, true, true).apply(world.world());
    world.clock.sleep(LISTENING.plusSeconds(1));
    looks.clear();
    see(MET, MET);

    assertThat(meet(false)).isEqualTo(ChangeResult.DONE);
    assertThat(world.report.waits).isEmpty();
  }

  @Test
  void theChangeNamesTheFounders() {
    assertThat(CHANGE.describe()).isEqualTo("check that x-k3s-m-2, x-k3s-m-3 have not started yet");
    assertThat(CHANGE.kind()).isEqualTo("meet-founders");
    assertThat(CHANGE.target()).isEqualTo("x-k3s-m-1");
  }

  /** Waits until every member that joined later would have called. */
  private void seeForALongTime(Presence... others) {
    for (long looks = 0; looks <= LISTENING.toMillis() / 200; looks++) {
      see(others);
    }
  }

  private void see(Presence... others) {
    looks.add(Arrays.asList(others));
  }

  /**
   * @param known whether an earlier run of this card made the mark
   */
  private ChangeResult meet(boolean known) {
    if (known) {
      MarkWriter.write(world.world(), MARK, false);
    }
    return CHANGE.apply(world.world());
  }
}
