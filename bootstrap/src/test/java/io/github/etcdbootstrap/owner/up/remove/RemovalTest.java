package io.github.etcdbootstrap.owner.up.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelEtcd;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what `host remove` and `cluster destroy` do on the hosts, and when they refuse. */
@Tag(TestClasses.SLOW)
class RemovalTest {
  private static final String THIRD = "x-k3s-m-3";
  private static final String REMOVE = "host remove " + THIRD;
  private static final String CHANGES =
      " (snapshot$|program leave|remove (all|cluster)|kubectl delete-node)";

  private final ModelFleet fleet = ModelFleets.complete();
  private final ModelEtcd etcd = fleet.etcd().orElseThrow();

  private String seed(String file) {
    return fleet.seed().read(file).map(Content::text).orElse("");
  }

  private void assertIsForgotten(String name) {
    assertThat(etcd.members()).doesNotContain(name);
    assertThat(etcd.withPrefix("/").keySet()).noneMatch(key -> key.endsWith(name));
    assertThat(seed(ClusterSpec.FILE) + seed(AgentList.FILE)).doesNotContain(name);
  }

  private String inventoryWithoutThird() {
    return seed(ClusterSpec.FILE).replace("  x-k3s-m-3: 192.168.7.13\n", "");
  }

  @Test
  void aMemberLeavesBeforeItsHostIsCleaned() {
    String inventory = inventoryWithoutThird();
    etcd.put(DiskWarning.KEYS + THIRD, "worn");
    fleet.pi(3).answer("remove volumes", 0, "volume 12000 pvc-1_home_photos");

    ModelRun run = fleet.type(REMOVE, "yes").expect(0).says("home/photos on x-k3s-m-3 (12 MB)");

    assertThat(run.calls(CHANGES))
        .containsExactly(
            "x-k3s-m-1 snapshot",
            "x-k3s-m-3 program leave",
            "x-k3s-m-3 remove all",
            "x-k3s-m-1 kubectl delete-node x-k3s-m-3");
    assertIsForgotten(THIRD);
    assertThat(seed(ClusterSpec.FILE)).isEqualTo(inventory);
  }

  @Test
  void nothingIsRemovedWithoutAYesOrIfTheOthersNeedTheMember() {
    assertThat(fleet.type(REMOVE, "no").expect(ExitCode.REFUSED).calls(CHANGES)).isEmpty();

    assertStaysIfItMayNotLeave();
  }

  private void assertStaysIfItMayNotLeave() {
    fleet.pi(3).answer("program leave", ExitCode.REFUSED, "");
    assertThat(fleet.type(REMOVE, "yes").expect(ExitCode.REFUSED).calls(CHANGES))
        .endsWith("x-k3s-m-3 program leave");
    assertThat(seed(ClusterSpec.FILE)).contains(THIRD);
    fleet.observers.clear();
  }

  /** The program is removed first, and it would be needed to leave. */
  @Test
  void anInterruptedRemovalContinuesAfterTheMemberHasLeft() {
    fleet.pi(3).connect().run(HostScript.PROGRAM.call("leave"));
    fleet.pi(3).delete(Layout.LAUNCHER.value());

    assertThat(fleet.type(REMOVE, "yes").expect(0).calls("leave|remove all"))
        .containsExactly("x-k3s-m-3 remove all");
    assertIsForgotten(THIRD);
  }

  @Test
  void anotherMemberRemovesOneWhosePiIsGone() {
    fleet.pi(3).cutPower();

    assertThat(fleet.type(REMOVE, "yes").expect(0).calls(CHANGES))
        .startsWith("x-k3s-m-1 snapshot", "x-k3s-m-1 program leave x-k3s-m-3");
    assertIsForgotten(THIRD);
  }

  /** Its data would be missing to the others, although nobody counts on an agent. */
  @Test
  void anAgentThatIsAMemberTooLeavesAsAMember() {
    listThirdAsAgent();
    assertStaysIfItMayNotLeave();
    assertThat(seed(AgentList.FILE)).contains(THIRD);

    fleet.type(REMOVE, "yes").expect(0);
    assertIsForgotten(THIRD);
  }

  @Test
  void aMemberThatOnlyEtcdListsLeavesToo() {
    fleet.seed().replace(ClusterSpec.FILE, Content.of(inventoryWithoutThird()), Folder.Access.ALL);
    listThirdAsAgent();

    assertThat(fleet.type(REMOVE, "yes").expect(0).calls(CHANGES))
        .containsSubsequence("x-k3s-m-3 program leave", "x-k3s-m-3 remove all");
    assertIsForgotten(THIRD);
  }

  private void listThirdAsAgent() {
    new SeedIntake(fleet.seed(), line -> {}).takeAgent(fleet.pi(3).reached());
  }

  @Test
  void anAgentIsRemovedEvenIfNoMemberAnswers() {
    fleet.pis.subList(0, 3).forEach(ModelPi::cutPower);

    assertThat(fleet.type("host remove x-k3s-m-4", "yes").calls(CHANGES))
        .containsExactly("x-k3s-m-4 remove all");
    assertThat(seed(AgentList.FILE)).isEmpty();
  }

  @Test
  void theNodeOfAnAgentThatIsOffIsDeleted() {
    etcd.put(DiskWarning.KEYS + "x-k3s-m-4", "worn");
    fleet.pi(4).cutPower();

    fleet.type("host remove x-k3s-m-4").expect(0).says("K3s there may join again");
    assertIsForgotten("x-k3s-m-4");
  }

  @Test
  void namesTheNodeThatStaysListedWhileK3sRunsNowhere() {
    fleet.pis.forEach(pi -> pi.k3s().stop());
    fleet.pi(3).cutPower();

    fleet.type(REMOVE, "yes").says("warning: K3s still lists the node x-k3s-m-3.");
    assertThat(etcd.members()).doesNotContain(THIRD);
  }

  @Test
  void noHostIsCleanedBeforeItHasLeft() {
    List<ReachedHost> all = ReachedHosts.of(fleet.pis);
    assertThatThrownBy(() -> MemberGate.toErase(all.get(2), all.subList(0, 2)))
        .hasMessageContaining("still lists it as a member");

    fleet.pis.forEach(pi -> pi.member().stop());
    assertThatThrownBy(() -> MemberGate.toErase(all.get(2), all.subList(0, 2)))
        .hasMessageContaining("no quorum can confirm");
  }

  @Test
  void aHostOfAnotherClusterIsLeftAlone() {
    Birth other = Birth.of(ExampleCluster.spec(3), "x", "2026-12-01T00:00:00Z", THIRD);
    fleet.pi(3).write(Layout.PRIVATE_SEED + "/birth.yml", other.toContent().text());

    assertThat(
            fleet
                .type(REMOVE, "yes")
                .expect(ExitCode.WRONG_INPUT)
                .says("has a founding record")
                .calls(CHANGES))
        .isEmpty();
  }

  @Test
  void theClusterIsDestroyedOnlyWithItsNameAndAllMembers() {
    assertThat(
            fleet.type("cluster destroy", "yes").expect(ExitCode.REFUSED).calls("remove cluster"))
        .isEmpty();

    fleet.pi(3).cutPower();
    assertThat(fleet.type("cluster destroy", "k3s").expect(ExitCode.REFUSED).calls(CHANGES))
        .isEmpty();
  }

  @Test
  void theClusterIsGivenUpOnceAllHostsAreClean() {
    fleet.pi(2).answer("remove cluster", 1, "");
    fleet
        .type("cluster destroy", "k3s")
        .expect(ExitCode.FAILED)
        .says("not everything could be removed", "only partly removed");
    assertThat(seed(Birth.FILE)).isNotEmpty();

    fleet.observers.clear();
    fleet.type("cluster destroy", "k3s").expect(0);
    assertThat(fleet.seed().names())
        .anyMatch(Birth::isEarlierFile)
        .contains(ClusterSpec.FILE)
        .doesNotContain(Birth.FILE);
    assertThat(ModelHome.read(fleet.home).keySet()).anyMatch(file -> file.endsWith(".db"));
  }

  @Test
  void warnsOfTwoMembersAlsoIfTheThirdLineWasDeleted() {
    ModelFleet three = ModelFleets.etcd(3);
    three.deleteLines(3);

    three.type("host remove x-k3s-m-3 --yes").expect(0).says("Two members are left");
  }

  @Test
  void withADomainAMemberWhoseLineWasDeletedIsFoundByItsAddress() {
    ModelFleet three = ModelFleets.etcd(3);
    three.deleteLines(3);
    three.pi(3).cutPower();
    String byNames =
        "c3, started, x-k3s-m-3, https://x-k3s-m-3.lan:2380, https://x-k3s-m-3.lan:2379, false";
    Message unlisted = new Message(Message.Kind.UNLISTED, "c3 192.168.7.13 true UP x-k3s-m-3");
    three.pi(1).answer("etcdctl member.*", 0, byNames);
    three.pi(1).answer("program plan.*", 0, unlisted.json(RemedyPrinter.PLAIN));

    three.type("host remove root@192.168.7.13", "no").says(THIRD).neverSays("is neither a member");
  }
}
