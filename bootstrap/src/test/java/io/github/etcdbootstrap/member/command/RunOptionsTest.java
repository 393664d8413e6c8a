package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that change what a run may do, and the command `leave`. */
class RunOptionsTest {
  @TempDir private Path root;

  private FakeWorld world;
  private FakeSessions sessions;

  @BeforeEach
  void theOnlyMember() {
    memberOf(1);
  }

  private void memberOf(int members) {
    world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(members), 1));
    sessions = new FakeSessions(world, root);
    new FakeEtcd().runsOn(world);
    assertThat(sessions.run("apply").exit()).isZero();
    sessions.logged.clear();
  }

  @Test
  void eachOptionReachesTheRun() {
    sessions.run("apply");
    assertThat(sessions.options).isEqualTo(RunOptions.NONE);

    sessions.run("apply", "--rejoin", "--trust-copy", "--unattended");
    assertThat(sessions.options).isEqualTo(new RunOptions(false, true, true, true));

    sessions.run("plan", "--rejoin");
    assertThat(sessions.options).isEqualTo(new RunOptions(false, true, false, false));

    sessions.run("apply", "--new-birth", "k3s-edge-0b1e55ed");
    assertThat(sessions.options.newBirth()).hasValue("k3s-edge-0b1e55ed");

    sessions.run("leave");
    assertThat(sessions.options).isEqualTo(RunOptions.LEAVE);
  }

  @Test
  void waitSetsTheTimeLimit() {
    sessions.run("apply", "--unattended");
    assertThat(sessions.patience).isEmpty();

    sessions.run("apply", "--wait", "5");
    assertThat(sessions.patience).hasValue(Duration.ofSeconds(5));

    sessions.run("leave", "--wait=0");
    assertThat(sessions.patience).hasValue(Duration.ZERO);
    assertThat(sessions.options).isEqualTo(RunOptions.LEAVE);

    assertThat(sessions.run("apply", "--wait", "5m").err())
        .contains("--wait", "does not take `5m`");
  }

  @Test
  void theOnlyMemberCannotLeave() {
    Ran ran = sessions.run("leave");

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.out() + ran.err()).contains("this is the only member");
    assertThat(world.host.service("etcd").pids()).isNotEmpty();
  }

  @Test
  void oneOfTwoLeavesAndStaysOut() {
    memberOf(2);
    joinedByAnother();

    Ran ran = sessions.run("leave");

    assertThat(ran.err())
        .isEqualTo(
            "warning: 2 members tolerate no more failures than 1 would: use an odd" + " number\n");
    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .contains(Phrases.REMOVE_MEMBER + " ", "stop etcd: it has left the cluster")
        .endsWith("x-k3s-m-1 has left k3s-edge; its data is kept in /var/lib/etcd/aside\n");
    assertThat(sessions.logged).anyMatch(line -> line.contains("leave"));
    assertThat(sessions.logged).noneMatch(line -> line.contains(" apply"));
    assertThat(world.host.service("etcd").pids()).isEmpty();
    assertThat(world.host.service("etcd").runlevels()).isEmpty();

    world.cluster.health = () -> Cluster.OwnHealth.SILENT;
    world.cluster.pages.clear();
    Ran again = sessions.run("leave");
    assertThat(again.exit()).isZero();
    Ran apply = sessions.run("apply");
    assertThat(apply.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(apply.out() + apply.err()).contains("has left this cluster", "apply --rejoin");
  }

  private void joinedByAnother() {
    Birth birth = Birth.read(Birth.FILE, world.seed.files.get(Birth.FILE));
    ListedMember own = ExampleCluster.list(birth, List.of(1)).members().get(0);
    ListedMember other =
        new ListedMember(
            new EtcdId(2),
            "x-k3s-m-2",
            List.of("https://192.168.7.12:2380"),
            List.of("https://192.168.7.12:2379"),
            false);
    MemberList list = new MemberList(birth.clusterId(), List.of(own, other));
    world.cluster.page(1, Cluster.PeerPage.Answer.FORMED, list);
    world.cluster.members = Optional.of(list);
    world.cluster.statuses.add(status(own, birth));
    world.cluster.statuses.add(status(other, birth));
    world.cluster.calls =
        call -> {
          MemberList without = list.without(own.id());
          world.cluster.members = Optional.of(without);
          world.cluster.page(2, Cluster.PeerPage.Answer.FORMED, without);
          return Cluster.CallAnswer.DONE;
        };
    world.host.onStop = world.cluster.pages::clear;
  }

  private static Cluster.MemberStatus status(ListedMember member, Birth birth) {
    return StatusBuilder.of(birth.clusterId(), member).endpoint(member.clientUrls().get(0)).build();
  }
}
