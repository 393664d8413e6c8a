package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.CONFIG;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.INSTALL;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** `up --k3s` on a healthy cluster, and K3s on a new card. */
@Tag(TestClasses.SLOW)
class UpK3sInstallTest {
  private static final String COPIES = "--volume-copies off";
  private static final String DEPLOYED =
      "k3s-data 1767323045 2500000 /var/lib/rancher/k3s/server/db/";

  private ModelFleet fleet = ModelFleets.etcd(3);

  @Test
  void printsTheCommandAndInstallsNothingWithoutAYes() {
    fleet
        .type("up --k3s", "no")
        .expect(0)
        .says(
            "Next, on x-k3s-m-1, x-k3s-m-2, x-k3s-m-3:\n  " + InstallLine.USUAL,
            "fetches the kubeconfig");
    fleet.type("up --k3s").expect(0).says(COPIES).neverSays("Once etcd is up");

    assertThat(members(fleet)).noneMatch(pi -> pi.k3s().isInstalled());
  }

  @Test
  void warnsOfPisWithLittleMemoryAndInstalls() {
    fleet.pi(1).report("memory 1890000");
    fleet.pi(2).report("memory 926000");

    fleet
        .type("up --k3s", "no")
        .expect(0)
        .says("there is less on x-k3s-m-2:", "'--disable=traefik --disable=metrics-server'");
    fleet
        .type("up --k3s --yes --k3s-extra-args --disable=traefik")
        .expect(0)
        .says("add --disable=metrics-server to");
    fleet.type("up --k3s --yes").expect(0).neverSays("of memory");
  }

  @Test
  void asksOnceAndInstallsOnEachHost() {

    ModelRun run =
        fleet
            .type("up --k3s", "yes")
            .expect(0)
            .says("installs K3s on x-k3s-m-1, x-k3s-m-2, x-k3s-m-3", " get nodes")
            .neverSays("fetches the kubeconfig");

    assertThat(run.out()).containsOnlyOnce(Phrases.INSTALL_K3S_NOW).containsOnlyOnce(COPIES);
    assertThat(run.pisOf(STARTS)).containsExactly(1, 2, 3);
    assertThat(inSeed(fleet, "kubeconfig")).isNotEmpty();
  }

  /** The owner can walk away during the long steps. */
  @Test
  void asksBeforeAlpineIsInstalledAndNotAgain() {
    fleet.pi(3).system().insertImage("x-k3s-m-3", "192.168.7.13", "7".repeat(32));

    ModelRun run = fleet.type("up --k3s --install", "yes", "x-k3s-m-3").expect(0);

    assertThat(run.out())
        .containsOnlyOnce(Phrases.INSTALL_K3S_NOW)
        .containsSubsequence(Phrases.INSTALL_K3S_NOW, "ERASES");
  }

  @Test
  void asksNothingAfterYesAndPrintsNoSecret() {
    fleet
        .type(INSTALL + " --k3s-extra-args '--agent-token swordfish'", "no")
        .expect(0)
        .says("--agent-token <hidden>")
        .neverSays("swordfish", Phrases.INSTALL_K3S_NOW);

    assertThat(members(fleet))
        .allMatch(pi -> pi.k3s().arguments().contains("--agent-token=swordfish"));
  }

  @Test
  void aFailedDownloadStopsOnlyThatPiAndTheNextRunContinuesThere() {
    fleet.pi(1).write("/run/offline", "yes");
    ModelRun failed =
        fleet
            .type(INSTALL)
            .expect(ExitCode.FAILED)
            .says("x-k3s-m-1: K3s v1.34.3+k3s1 could not be downloaded", "can reach github.com");
    assertThat(failed.pisOf(STARTS)).containsExactly(2, 3);
    fleet.pi(1).delete("/run/offline");
    fleet
        .pi(1)
        .answer("kubectl nodes.*", 0, "Welcome!\n/usr/local/bin/k3s\nNAME  STATUS\none   Ready");
    assertThat(
            fleet.type(INSTALL).expect(0).says("one   Ready").neverSays("Welcome!").pisOf(STARTS))
        .containsExactly(1);
  }

  /** The first server creates the keys that the others have to find. */
  @Test
  void waitsForTheServerOfAnEarlierRun() {
    fleet.pi(1).k3sFault = pi -> ModelK3s.Fault.WAITS;
    fleet
        .type(INSTALL)
        .expect(ExitCode.FAILED)
        .says("Waiting to retrieve agent configuration", "tail -n 50 /var/log/k3s.log");

    assertThat(fleet.type(INSTALL).expect(ExitCode.FAILED).pisOf(STARTS)).doesNotContain(2, 3);
  }

  @Test
  void namesTheRemedyForARejectedPassword() {
    fleet.pi(1).answer("k3s install.*", 3, "Node password rejected");

    fleet.type(INSTALL).expect(ExitCode.FAILED).says("delete secret x-k3s-m-1.node-password.k3s");
  }

  @Test
  void bringsAServerBackOnItsNewCardAndLeavesAMemberWithoutK3sAlone() {
    fleet.type(INSTALL + " " + COPIES).expect(0);
    fleet.type("up --yes " + fleet.pi(5).login()).expect(0);
    fleet.pi(3).volumes().create("home/photos", "tree");
    fleet.pi(3).newCard();

    ModelRun run =
        fleet
            .type("up")
            .expect(0)
            .says(Phrases.THESE_VOLUMES_OF_K3S, "home/photos")
            .neverSays(Phrases.INSTALL_K3S_NOW);

    assertThat(run.pisOf(STARTS)).containsExactly(3);
    assertThat(fleet.pi(3).k3s().isReady()).isTrue();
  }

  @Test
  void keepsThePasswordOfAServerThatWasOnlyStopped() {
    fleet = ModelFleets.servers(3);
    fleet.pi(3).k3s().stop();

    assertThat(fleet.type("up").expect(0).neverSays("warning: ").calls("del .*node-password"))
        .isEmpty();
    assertThat(fleet.pi(3).k3s().isReady()).isTrue();
  }

  private void prepares(int pi, int exit, Message.Kind kind, String text) {
    fleet
        .pi(pi)
        .answer(
            "program k3s(?! --begin-empty).*",
            exit,
            new Message(kind, text + "\n").json(RemedyPrinter.PLAIN));
  }

  @Test
  void printsEachWarningOnceBelowTheErrors() {
    prepares(1, 0, Message.Kind.WARNING, "warning: another token");
    prepares(2, ExitCode.WRONG_INPUT, Message.Kind.PROBLEM, "error: no memory cgroup");
    prepares(3, 0, Message.Kind.WARNING, "warning: another token");

    assertThat(fleet.type("up --k3s").expect(ExitCode.WRONG_INPUT).out())
        .containsSubsequence(
            "error: no memory cgroup", "x-k3s-m-1, x-k3s-m-3: warning: another token", "up --k3s");
  }

  @Test
  void startsK3sEmptyOnlyWhereTheOwnerHasGivenUpDeployments() {
    fleet.pi(1).reported = List.of(DEPLOYED + "state.db");
    fleet.pi(3).reported = List.of(DEPLOYED + "etcd/member/snap/db");

    ModelRun refused =
        fleet
            .type(INSTALL, "no")
            .expect(ExitCode.REFUSED)
            .says(
                Phrases.K3S_OWN_DATABASE + ", 2.5 MB, last written 2026-01-02 03:04 UTC",
                "db/etcd: an etcd of K3s' own",
                "without these deployments on x-k3s-m-1, x-k3s-m-3?");

    assertThat(refused.pisOf("program k3s")).isEmpty();
    assertThat(fleet.type(INSTALL, "yes").expect(0).pisOf("program k3s --begin-empty"))
        .containsExactly(1, 3);
  }

  /** The command `k3s` finds problems that the first look at a host does not show. */
  @Test
  void asksAboutRefusedHostsAndRepeatsOnlyTheUnpreparedOnes() {
    fleet = ModelFleets.servers(3);
    fleet.seed().remove("kubeconfig");
    prepares(2, ExitCode.REFUSED, Message.Kind.PROBLEM, "refused: K3s has deployments");
    prepares(3, ExitCode.WRONG_INPUT, Message.Kind.PROBLEM, "error: no memory cgroup");

    ModelRun run =
        fleet
            .type("up --k3s", "yes")
            .expect(ExitCode.WRONG_INPUT)
            .says("without these deployments on x-k3s-m-2?");

    assertThat(run.pisOf("program k3s")).containsOnlyOnce(1);
    assertThat(run.pisOf("program k3s --begin-empty")).containsExactly(2);
    assertThat(inSeed(fleet, "kubeconfig")).as("that of the server that runs").isNotEmpty();
  }

  @Test
  void refusesTheAgentOfAnotherClusterOnlyIfK3sIsToBeInstalled() {
    fleet.pi(1).reported = List.of("k3s-agent /etc/init.d/k3s-agent https://192.168.7.2:6443");

    fleet
        .type(INSTALL)
        .expect(ExitCode.WRONG_INPUT)
        .says("as an agent of https://192.168.7.2:6443");
    fleet.type("up").expect(0);
  }

  @Test
  void refusesTheOptionsOfOneServerForSeveral() {
    String options =
        "--node-ip 192.168.7.11 --node-name=one --kubelet-arg=node-ip=192.168.7.11 --bind-address 0.0.0.0 --node-label a=b";

    fleet
        .type(INSTALL + " --k3s-extra-args " + Shell.quote(options))
        .expect(ExitCode.WRONG_INPUT)
        .says(
            "--node-ip=192.168.7.11 has to differ",
            "--node-name=one has",
            "--kubelet-arg=node-ip=192.168.7.11 has",
            CONFIG)
        .neverSays("--bind-address", "--node-label");
  }

  @Test
  void dropsTheInstallersWarningAboutCgroupsThatAreNotMountedYet() {
    ModelFleet pis = ModelFleets.etcd(3);
    pis.pi(1)
        .answer(
            "k3s install.*",
            1,
            "[INFO]  Failed to find memory cgroup, you may need to add it\n[INFO]  openrc: Starting k3s");

    pis.type(K3sFleets.INSTALL).says("openrc: Starting k3s").neverSays("memory cgroup");
  }
}
