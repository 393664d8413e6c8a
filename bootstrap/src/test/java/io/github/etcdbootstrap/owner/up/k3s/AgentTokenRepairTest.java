package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTokenRepairTest {
  private static final String TOKEN = "/var/lib/rancher/k3s/server/agent-token";
  private static final String RESTART = " runs reload /var/lib/rancher/k3s/server/cred/passwd k3s";

  @TempDir private Path seed;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);

  @BeforeEach
  void runK3sEverywhere() {
    for (FakeRemote host : hosts) {
      host.look.add("k3s-runs yes");
      host.says.put("k3s", "nothing to change");
      host.says.put(TOKEN, "K10abc::node:for-agents\n");
    }
  }

  private int run() {
    K3sNodes nodes =
        new K3sNodes(
            IntStream.rangeClosed(1, 3)
                .mapToObj(
                    host ->
                        new K3sNode(
                            "x-k3s-m-" + host,
                            "192.168.7.1" + host,
                            Optional.empty(),
                            List.of("server", "--agent-token", "********"),
                            true))
                .toList());
    UpSeed there = new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty());
    return new AgentTokenRepair(there, nodes, view).run(FakeRemote.reached(hosts));
  }

  private List<String> steps() {
    return done.stream().filter(what -> what.contains("rotate") || what.contains("runs")).toList();
  }

  @Test
  void changesNothingIfAllServersHaveTheSameToken() {
    assertThat(run()).isZero();
    assertThat(done).isEmpty();
  }

  /** An earlier version of this program left the option out on a new card. */
  @Test
  void givesTheTokenToAServerThatWouldNotStartAgain() {
    hosts.get(0).says.remove(TOKEN);

    assertThat(run()).isZero();

    assertThat(view.said)
        .anyMatch(said -> said.startsWith("K3s has another token for agents on x-k3s-m-1 "));
    assertThat(hosts.get(0).given.get(0)).contains("agent-token: \"for-agents\"");
    assertThat(hosts.get(1).given).isEmpty();
    assertThat(steps())
        .containsExactly(
            "x-k3s-m-2" + RESTART,
            "x-k3s-m-2 rotate token",
            "x-k3s-m-1" + RESTART,
            "x-k3s-m-2" + RESTART,
            "x-k3s-m-3" + RESTART);
  }

  @Test
  void bringsAllServersBackAfterTheyHaveEnded() {
    hosts.forEach(host -> host.look.add("k3s-ended cred/passwd newer than datastore"));

    assertThat(run()).isZero();

    assertThat(steps())
        .startsWith("x-k3s-m-1" + RESTART, "x-k3s-m-1 rotate token")
        .endsWith("x-k3s-m-3" + RESTART);
  }

  /** Its owner may have set the right value meanwhile, but K3s could not start with it. */
  @Test
  void ignoresTheOldTokenOfAServerThatHasEnded() {
    hosts.get(2).says.put(TOKEN, "K10abc::node:other\n");
    hosts.get(2).look.add("k3s-ended cred/passwd newer than datastore");

    assertThat(run()).isZero();

    assertThat(hosts.get(2).given.get(0)).contains("agent-token: \"for-agents\"");
  }

  @Test
  void leavesTheChoiceBetweenTwoTokensToTheOwner() {
    hosts.get(2).says.put(TOKEN, "K10abc::node:other\n");

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(String.join("\n", view.said)).contains("--agent-token").doesNotContain("for-agents");
    assertThat(steps()).isEmpty();
  }
}
