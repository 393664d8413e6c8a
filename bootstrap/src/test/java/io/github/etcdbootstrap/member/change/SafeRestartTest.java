package io.github.etcdbootstrap.member.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SafeRestartTest {
  private static final HostPath DATA = Layout.member(ExampleCluster.DATA);
  private static final Cluster.LockAnswer NO_QUORUM =
      new Cluster.LockAnswer(Cluster.LockAnswer.Kind.NO_QUORUM, "");

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @BeforeEach
  void install() {
    world.host.files.put(
        Layout.INIT_SCRIPT,
        FileState.file(Content.of("#!/sbin/openrc-run\n"), Ownership.root(0755)));
    world.cluster.members = Optional.of(new Cluster.MemberList(new EtcdId(7), List.of()));
    world.host.files.put(DATA, FileState.folder(new Ownership("105", "etcd", 0700)));
    othersVote(true, true);
  }

  private void othersVote(boolean second, boolean third) {
    world.cluster.statuses.clear();
    world.cluster.statuses.add(status(1, true, false));
    world.cluster.statuses.add(status(2, second, false));
    world.cluster.statuses.add(status(3, third, false));
  }

  private static Cluster.MemberStatus status(int number, boolean votes, boolean learner) {
    StatusBuilder status =
        StatusBuilder.of(
            new EtcdId(7),
            new Cluster.ListedMember(
                new EtcdId(number),
                ExampleCluster.member(number).name().value(),
                List.of(),
                List.of(),
                learner));
    return votes ? status.build() : status.silent(Contact.NO_ANSWER, "connection refused").build();
  }

  private boolean unattended;

  private void restart(int members) {
    new ServiceChange.RestartService(
            "etcd",
            new LockGuard.Holder(ExampleCluster.member(1).name(), ExampleCluster.INSTALL_ID),
            ExampleCluster.config().endpoints().metrics(),
            members,
            unattended,
            "heartbeat-interval 100 → 500",
            List.of(new FileChange.GiveToEtcd(DATA, 1)))
        .apply(world.world());
  }

  private RefusedChange refusedRestart() {
    return catchThrowableOfType(RefusedChange.class, () -> restart(3));
  }

  /** etcd still runs under its old user. It would end if it could not read its data any more. */
  @Test
  void theOwnerOfTheDataChangesOnlyWhileEtcdIsStopped() {
    FileState before = world.host.look(DATA);
    othersVote(true, false);
    refusedRestart();
    assertThat(world.host.look(DATA)).isEqualTo(before);

    othersVote(true, true);
    List<Boolean> ownedByEtcd = new ArrayList<>();
    world.host.onStop = () -> ownedByEtcd.add(isEtcds());
    world.host.onStart = () -> ownedByEtcd.add(isEtcds());
    restart(3);

    assertThat(ownedByEtcd).containsExactly(false, true);
  }

  private boolean isEtcds() {
    return world.host.look(DATA).ownership().orElseThrow().user().equals("etcd");
  }

  @Test
  void theOthersAreAskedTwiceFiveSecondsApart() {
    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void waitsForAMemberThatIsDownAndNamesIt() {
    othersVote(true, false);
    world.clock.after(Duration.ofSeconds(20), () -> othersVote(true, true));

    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.clock.sinceStart()).isGreaterThanOrEqualTo(Duration.ofSeconds(25));
    assertThat(world.report.waits)
        .contains("for x-k3s-m-3: connection refused; then etcd is restarted here");
  }

  @Test
  void aMemberThatComesAndGoesIsNotHealthy() {
    world.clock.after(Duration.ofSeconds(3), () -> othersVote(false, true));
    world.clock.after(Duration.ofSeconds(7), () -> othersVote(true, true));

    restart(3);

    assertThat(world.clock.sinceStart()).isGreaterThanOrEqualTo(Duration.ofSeconds(12));
  }

  @Test
  void givesUpAfterAWhileAndNamesTheMember() {
    othersVote(true, false);

    RefusedChange refused = refusedRestart();

    assertThat(refused.refusal().reason()).contains("x-k3s-m-3", "heartbeat-interval 100 → 500");
    assertThat(refused.refusal().evidence()).containsExactly("x-k3s-m-3: connection refused");
    assertThat(world.host.commands).isEmpty();
    assertThat(world.clock.sinceStart()).isLessThan(Duration.ofSeconds(70));
  }

  /** A shorter wait applies to other hosts, not to the check that makes the restart safe. */
  @Test
  void aShorterWaitDoesNotSkipTheSecondCheck() {
    world.clock.patience = Optional.of(Duration.ZERO);

    restart(3);

    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void withoutAQuorumTheRestartIsSafe() {
    othersVote(false, false);
    world.cluster.members = Optional.empty();
    world.cluster.lock = NO_QUORUM;

    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));
  }

  /** On slow cards the list may come in time, but not the lock. */
  @Test
  void waitsForASlowLock() {
    world.cluster.lock = NO_QUORUM;
    world.clock.after(Duration.ofSeconds(20), () -> world.cluster.lock = Cluster.LockAnswer.HELD);

    restart(3);

    assertThat(world.cluster.made).contains("lock");
    assertThat(world.host.commands).containsExactly("stop", "start");
  }

  @Test
  void withoutTheLockOfAWorkingClusterNothingIsRestarted() {
    world.cluster.lock = NO_QUORUM;

    assertThat(refusedRestart().refusal().reason()).contains("answers too slowly");
    assertThat(world.host.commands).isEmpty();
    assertThat(world.clock.sinceStart()).isLessThan(Duration.ofSeconds(70));
  }

  /** A missing list proves nothing while this host's etcd is healthy. */
  @Test
  void aHealthyOwnEtcdProvesAQuorum() {
    world.cluster.lock = NO_QUORUM;
    world.cluster.members = Optional.empty();
    world.cluster.health = () -> new Cluster.OwnHealth(true, true, "");

    assertThat(refusedRestart().refusal().reason()).contains("answers too slowly");
    assertThat(world.host.commands).isEmpty();
  }

  /** The quorum comes back before the second check, and gives the lock. */
  @Test
  void aMissingQuorumIsCheckedTwice() {
    Optional<Cluster.MemberList> list = world.cluster.members;
    world.cluster.lock = NO_QUORUM;
    world.cluster.members = Optional.empty();
    world.clock.after(
        Duration.ofSeconds(3),
        () -> {
          world.cluster.members = list;
          world.cluster.lock = Cluster.LockAnswer.HELD;
        });

    restart(3);

    assertThat(world.cluster.made).contains("lock");
  }

  /** The quorum could come back just before etcd is stopped here, and need its vote. */
  @Test
  void waitsForAQuorumThatIsLostAfterTakingTheLock() {
    othersVote(true, false);
    world.cluster.members = Optional.empty();

    assertThat(refusedRestart().refusal().reason()).contains("x-k3s-m-3 is not healthy");
    assertThat(world.host.commands).isEmpty();
  }

  /** An alarm concerns the whole cluster, and the restart may be needed to raise the quota. */
  @Test
  void aMemberWithAnAlarmStillVotes() {
    Cluster.MemberStatus second = world.cluster.statuses.get(1);
    world.cluster.statuses.set(1, second.withError("memberID:2 alarm:NOSPACE "));

    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
  }

  @Test
  void doesNotWaitForLearners() {
    world.cluster.statuses.set(2, status(3, false, true));

    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
  }

  @Test
  void theOnlyMemberDoesNotWait() {
    world.cluster.statuses.clear();
    lists(1);

    restart(1);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.clock.sinceStart()).isZero();
  }

  /** The cluster has grown since this cluster.yml was written. */
  @Test
  void theOnlyMemberInTheInventoryMayNotBeTheOnlyVoter() {
    lists(1, 2, 3);
    othersVote(true, false);
    String notAsked = "is not in cluster.yml, so it was not asked";
    world.cluster.statuses.set(2, notAsked(status(3, false, false), notAsked));

    RefusedChange refused = catchThrowableOfType(RefusedChange.class, () -> restart(1));

    assertThat(refused.refusal().evidence()).containsExactly("x-k3s-m-3: " + notAsked);
    assertThat(Spelled.texts(refused.refusal().remedies()))
        .containsExactly(
            "add x-k3s-m-3 to cluster.yml, then run again",
            "or, if x-k3s-m-3 is gone for good, type on a healthy member: etcdctl member "
                + "remove "
                + status(3, false, false).member().id());
    assertThat(world.host.commands).isEmpty();
  }

  /** Without a list, a member cannot know that it is the only one. */
  @Test
  void theOnlyMemberInTheInventoryIsCheckedTwiceWithoutAList() {
    world.cluster.statuses.clear();
    world.cluster.members = Optional.empty();
    world.cluster.lock = new Cluster.LockAnswer(Cluster.LockAnswer.Kind.NO_QUORUM, "");

    restart(1);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.clock.sinceStart()).isEqualTo(Duration.ofSeconds(5));
  }

  private void lists(Integer... members) {
    world.cluster.members =
        Optional.of(
            new Cluster.MemberList(
                new EtcdId(7),
                Stream.of(members).map(number -> status(number, true, false).member()).toList()));
  }

  private static Cluster.MemberStatus notAsked(Cluster.MemberStatus of, String why) {
    return StatusBuilder.of(of.clusterId(), of.member()).silent(Contact.NOT_ASKED, why).build();
  }

  @Test
  void theHolderOfTheLockIsNamedDuringTheWait() {
    world.cluster.lock = new Cluster.LockAnswer(Cluster.LockAnswer.Kind.TAKEN, "x-k3s-m-2");
    world.clock.after(Duration.ofSeconds(40), () -> world.cluster.lock = Cluster.LockAnswer.HELD);

    restart(3);

    assertThat(world.host.commands).containsExactly("stop", "start");
    assertThat(world.report.waits).contains("for x-k3s-m-2, which is changing the cluster");
    assertThat(world.clock.sinceStart()).isGreaterThanOrEqualTo(Duration.ofSeconds(45));
  }

  @Test
  void withoutTheLockNothingIsRestarted() {
    world.cluster.lock = new Cluster.LockAnswer(Cluster.LockAnswer.Kind.TAKEN, "x-k3s-m-2");

    assertThat(refusedRestart().refusal().reason()).contains("x-k3s-m-2", "the restart of etcd");
    assertThat(world.host.commands).isEmpty();
  }

  /**
   * The lock cannot be written under an alarm. So all others have to answer twice, and a person has
   * to watch.
   */
  @Test
  void anUnattendedRunDoesNotRestartUnderAnAlarm() {
    world.cluster.lock = new Cluster.LockAnswer(Cluster.LockAnswer.Kind.ALARM, "NOSPACE");
    unattended = true;
    assertThat(refusedRestart().refusal().reason()).contains("the cluster has an alarm");
    assertThat(world.host.commands).isEmpty();

    unattended = false;
    restart(3);
    assertThat(world.host.commands).containsExactly("stop", "start");
  }

  /** The rule also applies if there is no other member to ask. */
  @Test
  void anUnattendedRunDoesNotRestartTheOnlyVoterUnderAnAlarm() {
    world.cluster.statuses.clear();
    world.cluster.statuses.add(notAsked(status(1, true, false), "alarm:NOSPACE "));
    lists(1);
    unattended = true;

    RefusedChange refused = catchThrowableOfType(RefusedChange.class, () -> restart(1));

    assertThat(refused.refusal().reason()).contains("the cluster has an alarm");
    assertThat(world.host.commands).isEmpty();
  }

  @Test
  void nothingIsRestartedAfterTheLockIsLost() {
    world.clock.after(Duration.ofSeconds(3), world.cluster::lose);

    assertThat(refusedRestart().refusal().reason())
        .contains(Phrases.UNTIL_ITS_LOCK_IN_CLUSTER_EXPIRED);
    assertThat(world.host.commands).isEmpty();
  }
}
