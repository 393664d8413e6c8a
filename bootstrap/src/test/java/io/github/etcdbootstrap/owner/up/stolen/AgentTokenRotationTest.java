package io.github.etcdbootstrap.owner.up.stolen;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentTokenRotationTest {
  private static final String IN_USE = "/var/lib/rancher/k3s/server/agent-token";

  @TempDir private Path folder;
  private final ModelPi server = ModelFleets.bare().pi(1);
  private AgentTokenRotation rotation;

  @BeforeEach
  void aServerWithATokenForAgents() {
    rotation = new AgentTokenRotation(OwnersFolder.at(folder.toString()));
    server.write(IN_USE, "K10x::node:edge\n");
  }

  /** The installer of K3s writes each argument on a line of its own. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "agent-token: edge | agent-token: new",
        "agent-token: \"edge\" | agent-token: \"new\"",
        "K3S_AGENT_TOKEN='edge' | K3S_AGENT_TOKEN='new'",
        "--agent-token=edge --tls-san=edge | --agent-token=new --tls-san=edge",
        "~'--agent-token' \\\n  'edge' \\\n  'x'~ | ~'--agent-token' \\\n  'new' \\\n  'x'~",
        "agent-token: edge2 | agent-token: edge2",
        "node-label: edge | node-label: edge",
        "edge | new"
      })
  void replacesOnlyTheValueOfTheOption(String settings, String changed) {
    assertThat(AgentTokenRotation.replaced(settings, "edge", "new")).isEqualTo(changed);
  }

  @Test
  void replacesTheTokenWhereItIsSet() {
    server.write("/etc/rancher/k3s/config.yaml", "agent-token-file: /root/token");
    server.write("/root/token", "edge");

    AgentToken next = rotation.next(List.of(server.reached())).orElseThrow();
    rotation.set(next, server.reached());

    assertThat(server.read("/root/token")).isEqualTo(next.text());
    assertThat(server.has(AgentToken.SETTINGS.value())).isFalse();
    assertThat(rotation.next(List.of(server.reached()))).as("after an interruption").contains(next);
  }

  @Test
  void setsItAnywayIfItIsNotFound() {
    rotation.set(new AgentToken("new"), server.reached());
    assertThat(server.read(AgentToken.SETTINGS.value())).isEqualTo("agent-token: \"new\"");
  }

  @Test
  void doesNothingIfAgentsUseTheTokenOfTheServers() {
    server.write(IN_USE, "K10x::server:a");
    assertThat(rotation.next(List.of(server.reached()))).isEmpty();
  }
}
