package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class K3sPreparationTest {
  private static final String READY =
      new Message(Message.Kind.RESULT, "write etcd.yaml\nx is ready for K3s. ").json();

  @TempDir private Path seed;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress progress = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);

  /** Gives each host a token, as it has one after `k3s` has run there. */
  @BeforeEach
  void giveEachHostAToken() {
    for (FakeRemote host : hosts) {
      host.says.put("k3s", READY);
      host.says.put("/etc/rancher/k3s/config.yaml.d/etcd.yaml", "token: \"sec\\\"ret\"\n");
    }
  }

  private Optional<AgentToken> agentToken = Optional.empty();

  private K3sPreparation rollout() {
    return new K3sPreparation(
        OwnersFolder.at(seed.toString()), host -> InstallLine.USUAL, agentToken, progress);
  }

  private List<HostResult> run() {
    return rollout().run(FakeRemote.reached(hosts), List.of());
  }

  private void assertOnlyOwnerCanRead(String file) throws IOException {
    assertThat(Files.getPosixFilePermissions(seed.resolve(file)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void savesTheFirstTokenAndCopiesItToAllHosts() throws IOException {
    assertThat(run()).hasSize(3).allMatch(HostResult::succeeded);

    assertThat(done)
        .hasSize(6)
        .startsWith("x-k3s-m-1 k3s", "x-k3s-m-1 take")
        .containsSubsequence("x-k3s-m-2 take", "x-k3s-m-2 k3s")
        .containsSubsequence("x-k3s-m-3 take", "x-k3s-m-3 k3s");
    assertThat(hosts).allMatch(host -> host.given.get(0).contains("sec\"ret\n"));
    assertThat(seed.resolve("k3s-token")).hasContent("sec\"ret");
    assertOnlyOwnerCanRead("k3s-token");
    assertThat(progress.said)
        .hasSize(6)
        .contains("x-k3s-m-1: write etcd.yaml", "x-k3s-m-1: x is ready for K3s.");
  }

  /** K3s hides it, and would not start a second time without it. */
  @Test
  void givesTheTokenOfAgentsToServersWithoutOne() {
    agentToken = Optional.of(new AgentToken("for-agents"));
    hosts.get(0).look.add(0, "k3s-runs yes");
    hosts.get(1).says.put("/var/lib/rancher/k3s/server/agent-token", "K10abc::node:for-agents");
    run();
    assertThat(hosts)
        .extracting(host -> String.join("", host.given).contains("agent-token: \"for-agents\"\n"))
        .containsExactly(false, false, true);
  }

  @Test
  void preparesAHostWithATokenFirst() {
    hosts.get(1).look.add(0, "k3s token");
    run();
    assertThat(done)
        .filteredOn(what -> what.endsWith("k3s"))
        .hasSize(3)
        .startsWith("x-k3s-m-2 k3s");
  }

  @Test
  void preparesTheOtherHostsAtOnceWhenTheTokenIsKnown() {
    List<ReachedHost> all = FakeRemote.reached(hosts);
    List<CompletableFuture<Void>> begun =
        List.of(new CompletableFuture<>(), new CompletableFuture<>());
    hosts.get(1).before = () -> meet(begun.get(0), begun.get(1));
    hosts.get(2).before = () -> meet(begun.get(1), begun.get(0));

    assertThat(rollout().run(all, List.of())).hasSize(3).allMatch(HostResult::succeeded);
  }

  private static void meet(CompletableFuture<Void> own, CompletableFuture<Void> other) {
    own.complete(null);
    other.orTimeout(20, TimeUnit.SECONDS).join();
  }

  /** Two hosts at once would each create a token. */
  @Test
  void letsTheNextHostCreateTheTokenIfTheFirstFails() {
    hosts.get(0).exits.put("k3s", 2);

    assertThat(run()).extracting(HostResult::exit).containsExactly(2, 0, 0);
    assertThat(done)
        .containsExactly(
            "x-k3s-m-1 k3s", "x-k3s-m-2 k3s", "x-k3s-m-2 take", "x-k3s-m-3 take", "x-k3s-m-3 k3s");
  }

  /** A new token would differ from the existing one. */
  @Test
  void createsNoOtherTokenUntilThatHostIsReady() throws IOException {
    hosts.get(1).look.add(0, "k3s token");
    hosts.get(1).exits.put("k3s", 2);
    assertThat(run()).hasSize(3).noneMatch(HostResult::succeeded);
    assertThat(done).containsExactly("x-k3s-m-2 k3s");

    Files.writeString(seed.resolve("k3s-token"), "kept\n");
    assertThat(run()).extracting(HostResult::exit).containsExactly(2, 0, 0);
  }

  /** After a restore the hosts have no token, and the seed may have the token of a later K3s. */
  @Test
  void usesTheTokenOfASnapshotIfItDecryptsTheKeysOfTheCluster() throws IOException {
    Files.createDirectories(seed.resolve("snapshots"));
    Files.writeString(seed.resolve("snapshots/scheduled-2.k3s-token"), "K10ab::server:other\n");
    Files.writeString(seed.resolve("snapshots/scheduled-1.k3s-token"), "K10ab::server:another\n");
    Files.writeString(seed.resolve("k3s-token"), "later\n");
    hosts.get(0).says.put("keys", "/bootstrap/ae448ac86c4e\n");
    hosts.forEach(host -> host.exits.put("k3s", 1));

    run();

    assertThat(hosts).allMatch(host -> host.given.get(0).contains("K10ab::server:another\n"));
  }

  @Test
  void startsK3sEmptyOnlyWhereTheOwnerAgreed() {
    List<ReachedHost> all = FakeRemote.reached(hosts);
    rollout().run(all, List.of(all.get(1)));

    assertThat(done)
        .filteredOn(what -> what.contains(" k3s"))
        .containsExactlyInAnyOrder("x-k3s-m-1 k3s", "x-k3s-m-2 k3s --begin-empty", "x-k3s-m-3 k3s");
  }
}
