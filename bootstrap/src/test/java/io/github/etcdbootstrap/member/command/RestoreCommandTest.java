package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ClusterRestore;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeReport;
import io.github.etcdbootstrap.member.plan.LostMembers;
import io.github.etcdbootstrap.member.plan.Reconciler;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Restores a cluster that has lost two of its three members. */
class RestoreCommandTest extends RestoreFixture {

  /** Simulates that the process is killed just before a change. */
  private static final class Interruption extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void startsANewClusterWithTheDataOfThisHost() {
    world.host.k3s = true;
    world.host.snapshots = arguments -> List.of("38ed9e21, 5, 10, 20 kB", "k3s");
    Ran ran = restore("yes\n");

    assertThat(ran.err()).isEqualTo("waiting for etcd to read its log (0:00 of 5:00 min)\n");
    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .contains("this host's own data", "revision 5, 10 keys, 20 kB\n", "Continue? yes or no: ")
        .contains("x-k3s-m-2, x-k3s-m-3: lost.")
        .contains("rc-service k3s restart");
    assertThat(world.host.commands)
        .containsExactly("stop", "stop k3s", "restore " + DATABASE, "start");
    assertRestored();

    Ran again = restore("");
    assertThat(again.exit()).isZero();
    assertThat(again.out())
        .startsWith("x-k3s-m-1 is a healthy member of k3s-edge, restored at ")
        .contains("To restore other data: rc-service etcd stop; etcd-bootstrap restore FILE");
    assertThat(sessions.run().out()).startsWith("nothing to change");
  }

  /** The first run was interrupted just after it had started etcd. */
  @Test
  void doesNotRestoreAgainWhileTheRestoredEtcdStarts() {
    restore("yes\n");
    Supplier<OwnHealth> settled = world.cluster.health;
    Instant leads = world.clock.now().plusSeconds(1);
    world.cluster.health =
        () ->
            world.clock.now().isBefore(leads)
                ? new OwnHealth(true, false, "no leader")
                : settled.get();

    Ran again = restore("", "/x.db");
    assertThat(again.out()).startsWith("x-k3s-m-1 is a healthy member of k3s-edge, restored at ");
  }

  /** A client that knows all endpoints would read from both clusters in turn. */
  @Test
  void reportsMembersThatStillRunTheOldCluster() {
    restore("yes\n");
    comesBack(2);
    assertThat(sessions.run().exit()).as("a single old member cannot form a cluster").isZero();
    comesBack(3);

    for (String command : new String[] {"apply", "verify"}) {
      Ran ran = sessions.run(command);
      assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
      assertThat(ran.out() + ran.err())
          .contains(
              Phrases.TWO_CLUSTERS_RUN_AT_SAME_TIME,
              "the later cluster %s was started on x-k3s-m-1 at ".formatted(birth().clusterId()),
              "the earlier cluster %s runs on x-k3s-m-2, x-k3s-m-3".formatted(before.clusterId()),
              "  do: on x-k3s-m-2: etcd-bootstrap apply --rejoin\n"
                  + "  do: on x-k3s-m-3: etcd-bootstrap apply --rejoin\n");
    }
  }

  private void comesBack(int host) {
    world.cluster.page(host, PeerPage.Answer.FORMED, list(before));
  }

  @Test
  void changesNothingWithoutAYes() {
    var files = new TreeMap<>(world.host.files);
    for (String answer : new String[] {"", "no\n", "maybe\n"}) {
      Ran ran = restore(answer);
      assertThat(ran.exit()).isEqualTo(1);
      assertThat(ran.out()).endsWith("nothing was restored\n");
    }
    assertThat(world.host.files).isEqualTo(files);
    assertThat(birth()).isEqualTo(before);
    assertThat(isUp()).isTrue();
  }

  @Test
  void membersThatWereStoppedForTheRestoreAreNotTakenForDeadPis() {
    for (Member other : world.config.others()) {
      String refused = "no connection: Connection refused";
      world.cluster.pages.put(
          other, () -> new PeerPage(other, PeerPage.Answer.SILENT, Optional.empty(), refused));
    }

    assertThat(sessions.run("restore", "--yes").err())
        .containsPattern("do: if you have stopped it .*restore --lost x-k3s-m-2 --lost x-k3s-m-3\n")
        .doesNotContain("power");
  }

  @Test
  void aClusterWithAQuorumGetsTheWholeCommandForASnapshot() {
    world.cluster.health = () -> new OwnHealth(true, true, "");

    assertThat(sessions.run("restore", "--yes").err())
        .contains("restore FILE --lost x-k3s-m-2 --lost x-k3s-m-3\n");
  }

  @Test
  void eachLostMemberHasToBeNamed() {
    Ran ran = sessions.run("restore", "--lost", "x-k3s-m-3", "--yes");
    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.err())
        .contains(
            "  do: only if they are gone for good: etcd-bootstrap restore --lost x-k3s-m-2 --lost"
                + " x-k3s-m-3\n");
    assertThat(sessions.run("restore", "--lost", "x-k3s-m-9").err())
        .isEqualTo(
            "error: --lost x-k3s-m-9 is not one of the other members\n"
                + "  do: name one of these: x-k3s-m-2, x-k3s-m-3\n");
    assertThat(world.host.commands).isEmpty();
  }

  @Test
  void aMemberThatAcceptsConnectionsIsNeverOfferedAsLost() {
    world.cluster.pages.put(
        ExampleCluster.member(2),
        () ->
            new PeerPage(
                ExampleCluster.member(2), PeerPage.Answer.UNREADABLE, Optional.empty(), "timeout"));

    Ran ran = sessions.run("restore", "--lost", "x-k3s-m-3", "--yes");

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.err())
        .containsSubsequence("x-k3s-m-2 accepts connections", "wait", "rc-service etcd stop")
        .doesNotContain("--lost");
    assertThat(world.host.commands).isEmpty();
    assertThat(restore("yes\n").exit()).as("the owner may still name it").isZero();
  }

  @Test
  void refusesWhileAMajorityAnswers() {
    world.cluster.members = Optional.of(list(before));
    world.cluster.health = () -> new OwnHealth(true, true, "");
    Ran ran = restore("yes\n");
    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.err())
        .startsWith("refused: the cluster has a quorum")
        .contains("to go back to a snapshot, type on every host: rc-service etcd stop\n");
    assertThat(world.host.commands).isEmpty();
  }

  /** The run is killed before each of its changes, once with a power cut and once without. */
  @Test
  void theSameCommandFinishesAnInterruptedRestore() {
    int cut = 0;
    while (isKilledBefore(cut)) {
      for (boolean powerCut : new boolean[] {false, true}) {
        theLastOfThree();
        isKilledBefore(cut);
        if (powerCut) {
          world.host.powerCut();
          world.host.start("etcd");
        }
        Ran rerun = restore("yes\n");
        assertThat(rerun.exit()).as("interrupted before change %d: %s", cut, rerun).isZero();
        assertRestored();
        assertThat(world.cluster.health.get().healthy()).isTrue();
      }
      theLastOfThree();
      cut++;
    }
    assertThat(cut).isGreaterThan(7);
  }

  private boolean isKilledBefore(int change) {
    FakeReport dying =
        new FakeReport() {
          @Override
          public void applying(Step next) {
            if (applied.size() == change) {
              throw new Interruption();
            }
            super.applying(next);
          }
        };
    Session session =
        new Session(
            world.world(dying), world.config, ExampleCluster.SERVICE_FILES, RunOptions.NONE);
    try {
      ClusterRestore restoration =
          new ClusterRestore(session, LostMembers.of(world.config.others()), List.of());
      restoration.choose(Optional.empty()).ifPresent(restoration::begin);
      new Reconciler(session, UnaryOperator.identity()).run();
      return false;
    } catch (Interruption e) {
      return true;
    }
  }

  @Test
  void offersUpOnlyOnAPiThatUpHasSetUp() {
    world.seed.files.put(Seed.REVISION, Content.of("number: 1"));

    assertThat(restore("yes\n").out()).contains("on the machine that has the seed: ");
  }

  @Test
  void offersNoUpWithASeedThatWasCopiedByHand() {
    world.seed.folder = HostPath.of("/root/seed");

    assertThat(restore("yes\n").out()).contains("run etcd-bootstrap on x-k3s-m-2, x-k3s-m-3");
  }
}
