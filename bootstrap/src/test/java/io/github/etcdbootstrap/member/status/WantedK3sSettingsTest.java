package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.AgentSettings;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.k3s.ServerSetup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WantedK3sSettingsTest {
  private final MadeUpCluster cluster = new MadeUpCluster(3, 1);

  private List<Finding> findings(String file, String text, Optional<NodeConfig> config) {
    cluster.world.seed.files.put(
        Seed.KUBECONFIG, Content.of("server: https://192.168.7.50:6443\n"));
    cluster.answer("x-k3s-m-1", "k3s-token K10ca::server:right");
    KnownPi server =
        new KnownPi(
            "x-k3s-m-1",
            Optional.of(cluster.world.config.self()),
            Optional.empty(),
            Optional.empty(),
            KnownPi.K3s.READY,
            cluster.readings.get("x-k3s-m-1"));
    List<String> lines =
        text.lines()
            .map(line -> "text %s %s".formatted(ServerSettings.MORE.child(file), line))
            .toList();
    return new WantedK3sSettings(cluster.world.seed, List.of(server), Reader.LAPTOP)
        .of(new Vitals("pi", Place.HERE, lines), config);
  }

  @ParameterizedTest
  @CsvSource({"right, 2379, 0", "wrong, 2379, 1", "right, 2399, 1"})
  void aServerNeedsTheTokenAndItsOwnMember(String token, String port, int problems) {
    NodeConfig config = cluster.world.config;
    String text = ServerSetup.settings(config, Token.of(token).orElseThrow()).replace("2379", port);

    assertThat(findings("etcd.yaml", text, Optional.of(config))).hasSize(problems);
  }

  @ParameterizedTest
  @CsvSource({
    "right, 50:6443, 0",
    "right, 11:6443, 0",
    "wrong, 50:6443, 1",
    "right, 11:6444, 1",
    "right, 99:6443, 1"
  })
  void anAgentNeedsTheTokenAndAnyServer(String token, String server, int problems) {
    String text = "server: \"https://192.168.7.%s\"\ntoken: \"%s\"\n".formatted(server, token);

    assertThat(findings("agent.yaml", text, Optional.empty())).hasSize(problems);
  }

  @ParameterizedTest
  @CsvSource({
    "pi, K10ca::abcdef.0123456789abcdef, 0",
    "pi, K10ca::node:right, 0",
    "pi, K10ca::node:wrong, 1",
    "pi, K10other::abcdef.0123456789abcdef, 1",
    "renamed, K10ca::abcdef.0123456789abcdef, 1"
  })
  void judgesTheFileThatUpWritesForAnAgent(String name, String token, int problems) {
    String text =
        new AgentSettings(name, "https://192.168.7.50:6443", token).file().content().text();

    assertThat(findings("agent.yaml", text, Optional.empty())).hasSize(problems);
  }
}
