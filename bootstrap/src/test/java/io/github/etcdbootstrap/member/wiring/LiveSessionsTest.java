package io.github.etcdbootstrap.member.wiring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.FakeReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveSessionsTest {
  /** Nobody on a laptop should be told to plug in a stick, or to install Alpine. */
  @Test
  void saysOnTheOwnersMachineThatThereIsNoCluster() {
    LiveSessions sessions = new LiveSessions();
    Sessions.RunRequest request =
        new Sessions.RunRequest(Optional.empty(), Optional.empty(), RunOptions.NONE);

    assertThatThrownBy(() -> sessions.open(request, Sessions.Purpose.ASK, new FakeReport()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("there is no cluster here")
        .hasMessageNotContaining("OpenRC");
  }

  @Test
  void advisesSudoOnlyOnAPi() {
    Host.Identity laptop = new Host.Identity("a", List.of(), Optional.empty(), "", false, false);
    Host.Identity pi = new Host.Identity("a", List.of(), Optional.empty(), "", false, true);

    assertThatThrownBy(() -> LiveSessions.requireRoot(laptop)).isInstanceOf(SeedNotHere.class);
    assertThatThrownBy(() -> LiveSessions.requireRoot(pi)).hasMessageContaining("sudo");
  }
}
