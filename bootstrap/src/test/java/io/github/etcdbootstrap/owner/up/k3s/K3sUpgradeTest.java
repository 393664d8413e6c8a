package io.github.etcdbootstrap.owner.up.k3s;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the one K3s server of the cluster, which runs v1.33.1+k3s1 on the third host. */
class K3sUpgradeTest {
  @TempDir private Path seed;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private String agentsAfterwards = "v1.33.1";
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);

  @BeforeEach
  void startAServer() {
    list(node());
    hosts.get(0).kept = TestDatabase.snapshot();
    hosts
        .get(2)
        .says
        .put("/etc/init.d/k3s", "command_args=\"server \\\n  '--disable' \\\n  'traefik' >>log\"");
    // The answer to the question for the newest release of a channel.
    hosts
        .get(2)
        .says
        .put("k3s-version", "https://github.com/k3s-io/k3s/releases/tag/v1.34.3%2Bk3s1");
  }

  private static String node() {
    try {
      return Files.readString(Path.of("src/test/resources/k3s/node")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns an agent like the server. The texts in it keep their length. */
  private static String agent(String version) {
    String stored = new String(Base64.getDecoder().decode(node()), ISO_8859_1);
    String changed =
        stored
            .replace("x-k3s-m-3", "x-k3s-a-1")
            .replace("[\"server\"", "[\"agent\" ")
            .replace("v1.33.1", version);
    return Base64.getEncoder().encodeToString(changed.getBytes(ISO_8859_1));
  }

  private void list(String... nodes) {
    String values =
        Stream.of(nodes).map("{\"value\":\"%s\"}"::formatted).collect(Collectors.joining(","));
    hosts.get(0).says.put("minions", "{\"kvs\":[%s]}".formatted(values));
  }

  private int upgradeAgents() {
    done.add("agents runs the version of the servers");
    list(node(), agent(agentsAfterwards));
    return 0;
  }

  private int upgrade(String version) {
    UpSeed there = new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty());
    InstallLine line = InstallLine.of(Optional.of(version), "stable", "");
    K3sRequest request = new K3sRequest(true, false, line, true, Optional.empty(), true);
    return new K3sUpgrade(
            there,
            List.of(),
            request,
            () -> upgradeAgents(),
            view,
            new SuggestedCommand("", "--k3s"))
        .run(FakeRemote.reached(hosts), Instant.EPOCH);
  }

  private List<String> installed() {
    return done.stream().filter(what -> what.contains(" runs ")).toList();
  }

  @Test
  void takesEachMinorVersionWithTheOptionsOfTheServer() {
    assertThat(upgrade("v1.35.1+k3s1")).isZero();

    assertThat(installed()).hasSize(2).allMatch(what -> what.startsWith("x-k3s-m-3"));
    assertThat(installed().get(0))
        .contains("INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -s - server --disable traefik")
        .endsWith(" v1.34.3+k3s1 k3s");
    assertThat(installed().get(1)).contains("INSTALL_K3S_VERSION=v1.35.1+k3s1 ");
    assertThat(done.indexOf("x-k3s-m-1 keeps")).isLessThan(done.indexOf(installed().get(0)));
    assertThat(view.said).endsWith("K3s runs v1.35.1+k3s1 on all Pis now");
  }

  /** Kubernetes allows three minor versions between agents and servers. */
  @Test
  void upgradesAgentsBeforeTheyAreTooOldForTheServers() {
    list(node(), agent("v1.30.1"));

    assertThat(upgrade("v1.35.1+k3s1")).isZero();

    assertThat(installed()).hasSize(3);
    assertThat(installed().get(0)).startsWith("agents");
  }

  @Test
  void leavesTheServersAloneIfAnAgentCannotFollow() {
    agentsAfterwards = "v1.30.1";
    list(node(), agent(agentsAfterwards));

    assertThat(upgrade("v1.35.1+k3s1")).isEqualTo(1);

    assertThat(installed()).hasSize(1);
    assertThat(String.join("\n", view.said))
        .contains("K3s was not upgraded to v1.34.3+k3s1: that is too new for x-k3s-a-1 (v1.30.1");
  }

  @Test
  void changesNothingForTheSameOrAnOlderVersion() {
    assertThat(upgrade("v1.33.1+k3s1")).isZero();
    assertThatThrownBy(() -> upgrade("v1.33.0+k3s1"))
        .hasMessageStartingWith(
            "K3s runs v1.33.1+k3s1, and " + Phrases.OLDER_VERSION_SUCH_AS + " v1.33.0+k3s1");
    assertThat(installed()).isEmpty();
  }

  @Test
  void stopsWhenAServerIsNotReady() {
    hosts.get(2).exits.put("is_ready", 3);

    assertThat(upgrade("v1.35.1+k3s1")).isEqualTo(1);

    assertThat(installed()).hasSize(1);
    assertThat(view.said)
        .endsWith("The upgrade of K3s is not complete. To continue: etcd-bootstrap up --k3s");
  }
}
