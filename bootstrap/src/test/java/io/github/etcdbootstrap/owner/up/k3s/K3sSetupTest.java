package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests `up --k3s` on the hosts of a healthy cluster. */
class K3sSetupTest {
  private static final String AGAIN =
      "Once K3s runs, this fetches the kubeconfig: etcd-bootstrap up --k3s";

  private static final K3sRequest REQUEST =
      new K3sRequest(true, false, InstallLine.USUAL, false, Optional.empty(), false);

  @TempDir private Path seed;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private K3sNodes nodes = K3sNodes.NONE;

  @BeforeEach
  void prepareHostsWithoutK3s() {
    hosts.forEach(host -> host.says.put("k3s", next("install it")));
  }

  private K3sSetup k3s(boolean agreed) {
    UpSeed there = new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty());
    K3sRequest request =
        new K3sRequest(true, false, InstallLine.USUAL, false, Optional.empty(), agreed);
    return new K3sSetup(
        there,
        ExampleCluster.spec().members(),
        request,
        nodes,
        () -> 0,
        view,
        new SuggestedCommand("", "--k3s"),
        new SystemClock());
  }

  private static void runK3sOn(FakeRemote host) {
    host.answerAsK3s("key");
  }

  private int run(boolean agreed) {
    return k3s(agreed).run(FakeRemote.reached(hosts), Instant.EPOCH);
  }

  private static final Message TOKEN =
      new Message(Message.Kind.WARNING, "warning: the seed's is not K3s' token\n");

  private static HostResult ended(String name, int exit, Message... messages) {
    return HostResult.of(ReachedHosts.host(name, List.of()), exit, messages);
  }

  /** Returns what the command `k3s` says if there is something to run next. */
  private static String next(String command) {
    return new Message(Message.Kind.COMMAND, command + "\n").json();
  }

  private List<String> installed() {
    return done.stream().filter(what -> what.contains(" runs ")).toList();
  }

  @Test
  void printsTheCommandAndInstallsNothingAfterANo() {
    assertThat(run(false)).isZero();

    assertThat(installed()).isEmpty();
    assertThat(view.said)
        .endsWith(
            "Next, on x-k3s-m-1, then x-k3s-m-2, then x-k3s-m-3:\n  install it",
            "K3s' volumes will then be copied to other Pis every night. To do without, add:"
                + " --volume-copies off",
            Phrases.INSTALL_K3S_NOW + "?",
            AGAIN);
  }

  @Test
  void installsOnOneHostAtATimeAfterAYes() {
    view.yes = true;
    runK3sOn(hosts.get(0));
    hosts.get(0).says.put("nodes", "Welcome!\n/usr/local/bin/k3s\nNAME  STATUS\none   Ready\n");
    hosts
        .get(1)
        .says
        .put("is_ready", "[INFO]  Using v1.34\nwaiting for its node to be ready (5 s)");

    assertThat(run(false)).isZero();

    assertThat(installed())
        .containsExactly(
            "x-k3s-m-1 runs install install it k3s",
            "x-k3s-m-2 runs install install it k3s",
            "x-k3s-m-3 runs install install it k3s");
    assertThat(view.said)
        .contains("x-k3s-m-2: Using v1.34", "x-k3s-m-3: " + Phrases.ITS_NODE_IS_READY)
        .doesNotContain(AGAIN);
    assertThat(view.said.get(view.said.size() - 1))
        .startsWith("NAME  STATUS\none   Ready\n" + Phrases.TO_LIST_NODES_OF_K3S + ":\n  ")
        .endsWith(" get nodes");
    assertThat(view.passed).contains("x-k3s-m-2: waiting for its node to be ready (5 s)");
    assertThat(seed.resolve("kubeconfig")).exists();
  }

  @Test
  void runsACommandWithASecretAndPrintsItWithout() {
    hosts.forEach(host -> host.says.put("k3s", next("install server --agent-token swordfish")));

    assertThat(run(true)).isZero();

    assertThat(installed())
        .hasSize(3)
        .allMatch(
            what -> what.endsWith(" runs install install server --agent-token swordfish k3s"));
    assertThat(view.said)
        .anyMatch(said -> said.endsWith(":\n  install server --agent-token <hidden>"))
        .noneMatch(said -> said.contains("swordfish"));
  }

  /** In a script there is nobody to ask. */
  @Test
  void asksNoQuestionIfTheOwnerHasAgreed() {
    assertThat(run(true)).isZero();
    assertThat(view.said)
        .contains("Installing K3s on x-k3s-m-1, then x-k3s-m-2, then x-k3s-m-3:\n  install it");
    assertThat(installed()).hasSize(3);
    assertThat(view.said).noneMatch(said -> said.endsWith("?"));
  }

  /** A server that an earlier run installed only has to become ready. */
  @Test
  void onlyWaitsForTheNodeOfARunningServer() {
    hosts.get(0).says.put("k3s", "nothing to change: K3s runs on x-k3s-m-1 and uses the cluster");
    run(true);
    assertThat(installed())
        .containsExactly(
            "x-k3s-m-1 runs await k3s",
            "x-k3s-m-2 runs install install it k3s",
            "x-k3s-m-3 runs install install it k3s");

    done.clear();
    hosts.forEach(host -> host.says.put("k3s", "nothing to change"));
    assertThat(run(true)).isZero();
    assertThat(installed()).as("all servers run already").isEmpty();
  }

  /** K3s lists the server of the third host, which has a new card, and none on the second. */
  private void replaceTheThirdCard() throws IOException {
    hosts.get(0).look.addAll(List.of("k3s token", "k3s-runs yes"));
    runK3sOn(hosts.get(0));
    String volume = Files.readString(Path.of("src/test/resources/k3s/volume")).strip();
    String json = "{\"kvs\":[{\"key\":\"eA==\",\"value\":\"%s\"}],\"count\":1}";
    hosts.get(2).says.put("persistentvolumes", json.formatted(volume));
    String folder = "/var/lib/rancher/k3s/storage/pvc-6f1f4b0e-1111-4222-8333-444455556666";
    hosts.get(2).says.put("empty", "missing card " + folder + "_home_photos");
    String node = Files.readString(Path.of("src/test/resources/k3s/node")).strip();
    hosts.get(0).says.put("minions", json.formatted(node));
    nodes = K3sNodes.of(hosts.get(0).reached());
    Files.writeString(seed.resolve("k3s-token"), "secret");
  }

  @Test
  void bringsAServerBackOnItsNewCard() throws IOException {
    replaceTheThirdCard();

    assertThat(k3s(false).repair(FakeRemote.reached(hosts))).isZero();

    assertThat(view.said)
        .startsWith(Phrases.BRINGING_BACK_K3S_SERVER + " x-k3s-m-3")
        .anyMatch(
            said ->
                said.startsWith("warning: x-k3s-m-3: " + Phrases.THESE_VOLUMES_OF_K3S)
                    && said.contains("\n  home/photos: /var/lib/rancher/k3s/storage/pvc-"))
        .noneMatch(said -> said.endsWith("?"));
    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-3 k3s",
            "x-k3s-m-3 del /registry/secrets/kube-system/x-k3s-m-3.node-password.k3s",
            "x-k3s-m-3 runs install install it k3s")
        .noneMatch(what -> what.startsWith("x-k3s-m-2"));
  }

  /** K3s was only stopped on that host. */
  @Test
  void keepsThePasswordOfACardThatK3sKnows() throws IOException {
    replaceTheThirdCard();
    hosts.get(2).says.put("/etc/rancher/node/password", "known");

    assertThat(k3s(false).repair(FakeRemote.reached(hosts))).isZero();

    assertThat(done).noneMatch(what -> what.contains(" del "));
    assertThat(view.said).noneMatch(said -> said.startsWith("warning: "));
  }

  @Test
  void stopsAfterTheFirstFailure() {
    hosts.get(1).exits.put("is_ready", 1);
    hosts.get(1).says.put("is_ready", "[INFO]  Downloading binary\n[ERROR]  Download failed");

    assertThat(run(true)).isEqualTo(1);

    assertThat(installed()).hasSize(2);
    assertThat(view.said)
        .contains(
            "x-k3s-m-3: skipped, because another host failed",
            """
            x-k3s-m-2: error: K3s could not be installed or started
              seen: [INFO]  Downloading binary
              seen: [ERROR]  Download failed
              do: check that it can reach github.com and that this version of K3s exists, then run the \
            same command again\
            """);
  }

  @Test
  void explainsWhyANodeIsNotReady() {
    hosts.get(0).exits.put("is_ready", 3);
    hosts.get(0).says.put("is_ready", "waiting for its node to be ready (5 s)\nno such thing");

    assertThat(run(true)).isEqualTo(1);

    assertThat(view.said)
        .contains(
            """
            x-k3s-m-1: error: K3s is installed, but its node is not ready
              seen: no such thing
              do: find the cause in its log, then run the same command again: ssh root@x-k3s-m-1 tail \
            -n 50 /var/log/k3s.log\
            """);

    hosts.get(0).says.put("is_ready", "Node password rejected");
    run(true);
    assertThat(view.said)
        .anyMatch(
            said ->
                said.contains("ssh root@x-k3s-m-1 /usr/local/bin/k3s kubectl ")
                    && said.endsWith(" delete secret x-k3s-m-1.node-password.k3s"));
  }

  @Test
  void printsWarningsBelowErrors() {
    List<HostResult> ended =
        List.of(
            ended("one", 0, new Message(Message.Kind.PROGRESS, "waiting\n"), TOKEN),
            ended("two", 4, new Message(Message.Kind.PROBLEM, "refused: K3s has deployments\n")),
            ended("three", 2, new Message(Message.Kind.PROBLEM, "error: no memory cgroup\n")),
            ended("four", 0, TOKEN));

    assertThat(k3s(false).tell(ended)).isEqualTo(ExitCode.WRONG_INPUT);

    assertThat(view.said)
        .containsExactly(
            "two: refused: K3s has deployments",
            "three: error: no memory cgroup",
            "one, four: warning: the seed's is not K3s' token",
            "Not all Pis are ready for K3s. Once that is fixed:\n  etcd-bootstrap up --k3s");
  }

  @Test
  void listsTheDeploymentsOfEachHostAndAsksOnce() {
    String data = "k3s-data 1767323045 2500000 /var/lib/rancher/k3s/server/db/";
    List<ReachedHost> hosts =
        List.of(
            ReachedHosts.host("one", List.of(data + "state.db")),
            ReachedHosts.host("two", List.of("k3s-data ")),
            ReachedHosts.host("three", List.of(data + "etcd/member/snap/db")));
    assertThat(REQUEST.agreed(hosts)).containsExactly(hosts.get(0), hosts.get(2));

    assertThat(REQUEST.mayBegin(hosts, view)).isFalse();

    assertThat(view.said).hasSize(3);
    assertThat(view.said.get(0))
        .startsWith("one: refused: K3s already has deployments here")
        .contains(
            "state.db: "
                + Phrases.K3S_OWN_DATABASE
                + ", 2.5 MB, last written 2026-01-02 03:04 UTC\n");
    assertThat(view.said.get(1)).contains("/server/db/etcd: an etcd of K3s' own, 2.5 MB");
    assertThat(view.said.get(2)).isEqualTo("Start K3s without these deployments on one, three?");
    view.yes = true;
    assertThat(REQUEST.mayBegin(hosts, view)).isTrue();
  }

  /** An agent may stay as long as K3s is not to be installed. */
  @Test
  void refusesAnAgentBeforeAnythingIsChanged() {
    String agent = "k3s-agent /etc/init.d/k3s-agent https://192.168.7.2:6443";
    List<ReachedHost> hosts = List.of(ReachedHosts.host("one", List.of("etcd runs", agent)));
    assertThatThrownBy(() -> REQUEST.mayBegin(hosts, view))
        .hasMessageStartingWith("one: K3s runs here as an agent of https://192.168.7.2:6443,");
    K3sRequest without =
        new K3sRequest(false, false, InstallLine.USUAL, false, Optional.empty(), false);
    assertThat(without.mayBegin(hosts, view)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "--node-ip 192.168.7.11, --node-ip=192.168.7.11",
    "--node-name=one, --node-name=one",
    "--kubelet-arg=node-ip=192.168.7.11, --kubelet-arg=node-ip=192.168.7.11",
    "--bind-address 0.0.0.0 --node-label a=b, ''",
  })
  void refusesAnOptionOfOneServerForSeveral(String typed, String refused) {
    InstallLine line = InstallLine.of(Optional.empty(), "stable", typed);
    K3sRequest request = new K3sRequest(true, false, line, false, Optional.empty(), true);
    String why = "%s has to differ on each server, and 2 would get it".formatted(refused);
    hosts.get(0).look.add("k3s-runs yes");

    ThrowingCallable begin = () -> request.mayBegin(FakeRemote.reached(hosts), view);
    if (refused.isEmpty()) {
      assertThatCode(begin).doesNotThrowAnyException();
    } else {
      assertThatThrownBy(begin)
          .hasMessageStartingWith("--k3s-extra-args " + why)
          .hasMessageContaining("write it into /etc/rancher/k3s/config.yaml on each Pi");
    }
    hosts.get(1).look.add("k3s-runs yes");
    assertThatCode(begin).as("one server gets it").doesNotThrowAnyException();
  }

  /** The command `k3s` finds problems that the first look at a host does not show. */
  @Test
  void asksAboutRefusedHostsAndRepeatsOnlyTheUnpreparedOnes() {
    hosts.get(1).exits.put("k3s", ExitCode.REFUSED);
    hosts.get(2).exits.put("k3s", ExitCode.WRONG_INPUT);
    runK3sOn(hosts.get(0));
    view.yes = true;
    run(false);
    assertThat(seed.resolve("kubeconfig")).as("the kubeconfig of the server that runs").exists();
    assertThat(view.said).contains("Start K3s without these deployments on x-k3s-m-2?");
    assertThat(done)
        .filteredOn(what -> what.contains(" k3s"))
        .hasSize(5)
        .containsOnlyOnce("x-k3s-m-1 k3s", "x-k3s-m-2 k3s")
        .endsWith("x-k3s-m-2 k3s --begin-empty", "x-k3s-m-3 k3s");
  }
}
