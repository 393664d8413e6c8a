package io.github.etcdbootstrap.owner.up.stolen;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.editService;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.saveInSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.owner.up.k3s.K3sFleets;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks out the third of three members, an agent or a laptop. */
@Tag(TestClasses.SLOW)
class ClusterLockOutTest {
  private static final String LAPTOP = "cluster lock-out --yes";
  private static final String THIRD = LAPTOP + " x-k3s-m-3";
  private static final String UNFINISHED = "The old keys can still be used";
  private static final String NEW_TOKEN = "rotate \\S+ token";

  private ModelFleet fleet = ModelFleets.complete();

  private void assertChangesNothing(String line, int exit, String... why) {
    List<?> before = fleet.pis.stream().map(ModelPi::state).toList();

    fleet.type(line, "no").expect(exit).says(why);

    assertThat(fleet.pis.stream().map(ModelPi::state).toList()).isEqualTo(before);
    assertThat(fleet.home.resolve("seed/stolen")).doesNotExist();
  }

  @Test
  void removesAStolenMemberAndReplacesAllKeys() {
    List<String> keys = List.of("ca.pem", "k3s-token", "kubeconfig");
    List<String> old = keys.stream().map(file -> inSeed(fleet, file)).toList();
    fleet.pi(3).cutPower();

    ModelRun run =
        fleet
            .type(THIRD)
            .expect(0)
            .says("its API is interrupted twice", "Locked out: all 2 members");

    assertThat(fleet.seed().names()).noneMatch(name -> name.startsWith("x-k3s-m-3"));
    assertThat(fleet.home.resolve("seed/stolen")).doesNotExist();
    assertThat(keys)
        .map(file -> inSeed(fleet, file))
        .doesNotContainAnyElementsOf(old)
        .doesNotContain("");
    assertThat(run.calls("program (leave|certs)| rotate |k3s start"))
        .map(call -> call.replace(ModelK3s.DATA + " ", "").split(" ")[2])
        .containsSubsequence("leave", "token", "authorities", "joining", "pods", "certs")
        .as("no server starts while another one still has the API's old certificate")
        .containsSequence("authorities", "certificates", "certificates", "start", "start");
    assertThat(run.calls("m-2 (k3s-service stop|rotate \\S+ certificates)").get(0))
        .contains("stop");
    assertThat(fleet.etcd().orElseThrow().node("x-k3s-m-3")).isEmpty();
    assertThat(fleet.pi(4).k3s().isReady()).isTrue();
  }

  /**
   * Its own run would refuse to replace the certificates of a member that the others still need.
   */
  @Test
  void deletesTheOldKeysOfAPiOnlyIfItHasLeft() {
    ModelPi found = fleet.pi(3);
    found.answer("delete-old-keys.*", 0, "");
    found.afterCall(
        "delete-old-keys.*",
        () -> {
          found.k3s().stop();
          found.delete("/etc/init.d/k3s", "/etc/etcd/ca.pem");
        });
    found.member().stop();
    found.write("/etc/etcd/ca.pem", "an earlier CA");
    assertThat(fleet.type("up").expect(0).pisOf("delete-old-keys")).isEmpty();

    found.cutPower();
    fleet.type(THIRD).expect(0);
    found.switchOn();

    fleet.type("up --plan " + found.login()).says("delete its old keys");
    assertThat(
            fleet
                .type("up --yes " + found.login())
                .expect(0)
                .says("gets new keys", "K3s was removed with its old keys")
                .pisOf("delete-old-keys"))
        .containsExactly(3);
  }

  @Test
  void keepsAllMembersAfterALaptopWasStolenAndNamesWhatIsLeftToDo() {
    fleet = ModelFleets.etcd(3);
    SpareCards cards = new SpareCards(fleet.seed());
    cards.add(new SpareCards.Card(cards.unusedName(), "ssh-ed25519 BBBB", "0".repeat(32)));
    saveInSeed(fleet, "volume-store", "sftp:nas:/pis\nSSH_KEY=nas-key\nSSH_KNOWN_HOSTS=nas-host\n");
    List.of("nas-key", "nas-host").forEach(file -> saveInSeed(fleet, file, "key\n"));

    ModelRun run =
        fleet
            .type(LAPTOP, "1")
            .expect(0)
            .says("the old snapshots", "prepare spare-1 again", "nas-key", "no ssh key was removed")
            .neverSays("nas-host", "Which of them were stolen?");

    assertThat(run.pisOf("program leave|keys remove")).isEmpty();
    assertThat(cards.all()).isEmpty();
  }

  @Test
  void takesTheNameOrAddressOfAnAgentToo() {
    assertChangesNothing(LAPTOP + " 192.168.7.14", ExitCode.REFUSED, "x-k3s-m-4 answers at");
    fleet.pi(4).cutPower();

    fleet.type(LAPTOP + " X-K3S-M-4").expect(0);

    assertThat(inSeed(fleet, AgentList.FILE)).isEmpty();
    assertThat(fleet.etcd().orElseThrow().nodes()).hasSize(3);
  }

  @Test
  void removesTheOldPasswordsOfK3sWhenAgentsGetANewToken() {
    fleet = K3sFleets.withOptions();

    ModelRun run = fleet.type(LAPTOP).expect(0);

    assertThat(run.calls("k3s reload|" + NEW_TOKEN).get(0)).contains("server/cred/passwd");
    assertThat(members(fleet))
        .noneMatch(pi -> pi.k3s().arguments().contains("--agent-token=swordfish"));
  }

  /** Lets a lockout stop before etcd has a new CA, and keeps it there. */
  private ModelRun beginLockout() {
    fleet.pi(3).answer("list-trusted-cas", 0, "etcd 0");
    return fleet.type(LAPTOP).expect(ExitCode.CHANGES_PENDING).says(UNFINISHED);
  }

  /** An agent could not join while the servers have different keys. */
  @Test
  void keepsK3sRunningMeanwhileButLeavesAgentsAloneWhileItsKeysAreHalfReplaced() {
    fleet.pi(4).k3s().stop();
    assertThat(beginLockout().pisOf(STARTS)).containsExactly(4);

    fleet.observers.clear();
    fleet.pi(2).answer("rotate \\S+ certificates.*", 1, "etcd gives no answer");
    fleet.type("up").expect(ExitCode.FAILED).says(Phrases.ETCD_GIVES_NO_ANSWER);
    fleet.rest();
    assertThat(members(fleet)).allMatch(pi -> pi.k3s().isReady());

    fleet.pi(2).cutPower();
    assertThat(fleet.type("up").expect(ExitCode.FAILED).says(UNFINISHED).pisOf(STARTS)).isEmpty();

    fleet.observers.clear();
    fleet.pi(2).switchOn();
    fleet.rest();
    assertThat(fleet.type("up").expect(0).says(Phrases.LOCKED_OUT).pisOf(NEW_TOKEN)).isEmpty();
  }

  /** The thief can read the token of a repair as long as etcd accepts the old keys. */
  @Test
  void repairsOnlyAK3sThatHasEndedAndReplacesThatTokenToo() {
    fleet = K3sFleets.withOptions();
    editService(fleet, 1, "--disable servicelb");
    assertThat(beginLockout().pisOf(NEW_TOKEN)).isEmpty();

    fleet.pi(1).reported = List.of("k3s-ended cred/passwd newer than datastore");
    assertThat(fleet.type("up").pisOf(NEW_TOKEN)).hasSize(1);

    fleet.pi(1).reported = List.of();
    fleet.observers.clear();
    assertThat(fleet.type("up").expect(0).pisOf(NEW_TOKEN)).hasSize(1);
  }

  @Test
  void letsEtcdBeRepairedIfTheStolenMemberCannotBeRemoved() {
    fleet.pi(3).cutPower();
    members(fleet).forEach(pi -> pi.answer("program leave.*", 1, ""));
    fleet.type(THIRD).expect(ExitCode.REFUSED);
    fleet.pi(2).member().stop();

    assertThat(fleet.type("up").exit()).isNotZero();

    assertThat(fleet.pi(2).member().isHealthy()).isTrue();
    assertThat(fleet.home.resolve("seed/next"))
        .as("new keys while the thief is a member")
        .doesNotExist();
  }

  @Test
  void refusesAPiThatAnswersOrIsUnknownAndTwoAtATime() {
    assertChangesNothing(
        LAPTOP + " 192.168.7.13", ExitCode.REFUSED, "x-k3s-m-3 answers at 192.168.7.13");
    assertChangesNothing(
        LAPTOP + " x-k3s-m-9", ExitCode.WRONG_INPUT, "x-k3s-m-1, x-k3s-m-2, x-k3s-m-3");
    assertChangesNothing(
        "up --stolen x-k3s-m-1 x-k3s-m-3", ExitCode.WRONG_INPUT, "one Pi at a time");
    assertChangesNothing(
        "up --stolen x-k3s-m-1 root@192.168.7.12", ExitCode.REFUSED, "x-k3s-m-1 answers at");
  }

  /** The stolen Pi may have been the leader. */
  @Test
  void waitsForAnElectionAndChangesNothingUnlessTheOwnerAgrees() {
    fleet.pi(3).cutPower();
    members(fleet).forEach(pi -> pi.reported = List.of("health {\"health\":\"false\"}"));
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void waiting() {
            members(fleet).forEach(pi -> pi.reported = List.of());
          }
        });

    assertChangesNothing(
        "cluster lock-out x-k3s-m-3", ExitCode.REFUSED, "Continue?", "No key was replaced.");
  }

  @Test
  void refusesWithoutAQuorumUntilTheClusterIsRestored() {
    fleet = ModelFleets.etcd(3);
    fleet.pi(2).cutPower();
    fleet.pi(3).cutPower();
    assertChangesNothing(THIRD, ExitCode.REFUSED, "not a quorum", "cluster restore");

    fleet.type("cluster restore --lost x-k3s-m-2 --lost x-k3s-m-3 --yes");
    fleet.type(THIRD).says("locking out x-k3s-m-3");

    assertThat(inSeed(fleet, ClusterSpec.FILE)).doesNotContain("x-k3s-m-3");
  }

  @Test
  void doesNotCallKeysUselessThatAMemberStillAccepts() {
    fleet = ModelFleets.etcd(3);
    members(fleet)
        .forEach(pi -> pi.answer("program certs.*", 1, "x-k3s-m-2, port 2380: accepts these keys"));

    fleet
        .type(LAPTOP)
        .expect(ExitCode.FAILED)
        .says("port 2380: accepts these keys", UNFINISHED)
        .neverSays(Phrases.LOCKED_OUT);

    assertThat(fleet.home.resolve("seed/stolen")).exists();
  }

  /** The model's Pis are clones with one key. The agent is off, so only its known key tells. */
  @Test
  void revokesTheHostKeysThatNoRemainingHostHas() {
    String cloned = fleet.pi(1).system().hostKey();
    fleet.knownHosts.put("192.168.7.13", Set.of("ssh-rsa OWN", cloned, "ssh-rsa AGENT"));
    fleet.knownHosts.put("192.168.7.12", Set.of("ssh-rsa OWN"));
    fleet.knownHosts.put("192.168.7.14", Set.of("ssh-rsa AGENT"));
    fleet.pi(3).cutPower();
    fleet.pi(4).cutPower();

    fleet
        .type(THIRD)
        .says("warning: x-k3s-m-3 shares an ssh host key with x-k3s-m-1, x-k3s-m-2 and x-k3s-m-4");

    assertThat(inSeed(fleet, "known_hosts").strip()).isEqualTo("@revoked * ssh-rsa OWN x-k3s-m-3");
  }

  @Test
  void countsTheMembersInTheListOfEtcd() {
    ModelFleet five = ModelFleets.etcd(5);
    Content all = five.seed().read(ClusterSpec.FILE).orElseThrow();
    String three = all.text().replaceAll("(?m)^ +x-k3s-m-[45]:.*\n", "");
    five.seed().replace(ClusterSpec.FILE, Content.of(three), Folder.Access.ALL);
    five.pi(3).cutPower();

    five.type("cluster lock-out x-k3s-m-3 --yes")
        .expect(ExitCode.REFUSED)
        .says("only 2 of 5 members");
  }
}
