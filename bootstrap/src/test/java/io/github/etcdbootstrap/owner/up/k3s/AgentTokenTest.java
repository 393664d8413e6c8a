package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentTokenTest {
  private static final String FILE = "/var/lib/rancher/k3s/server/agent-token";

  private final ModelFleet fleet = ModelFleets.bare();
  private final ModelPi server = fleet.pi(1);

  @Test
  void readsTheTokenThatIsForAgentsAlone() {
    assertThat(AgentToken.of(server.reached())).isEmpty();
    // Without the option the file is a link to the servers' token.
    server.write(FILE, "K10abc::server:for-servers\n");
    assertThat(AgentToken.of(server.reached())).isEmpty();

    server.write(FILE, "K10abc::node:for::agents\n");
    assertThat(AgentToken.ofAny(List.of(fleet.pi(2).reached(), server.reached())))
        .contains(new AgentToken("for::agents"))
        .hasToString("Optional[a token for agents of K3s]");
  }

  @Test
  void writesTheTokenIntoTheSettingsOfAServer() {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void after(ModelPi pi, HostCall call) {
            assertThatCode(() -> call.input().writeTo(archive)).doesNotThrowAnyException();
          }
        });

    new AgentToken("for \"agents\"").saveOn(server.reached());

    assertThat(archive.toString(StandardCharsets.UTF_8))
        .contains("etc/rancher/k3s/config.yaml.d/agent-token.yaml", "0000600")
        .contains("agent-token: \"for \\\"agents\\\"\"\n");
  }
}
