package io.github.etcdbootstrap.member.wiring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.FakeReport;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@Needs(Needs.LINUX)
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

  @Test
  void aStickInTheOwnersMachineDoesNotMakeItAPi() {
    FakeSeed stick = new FakeSeed();
    stick.files.put(ClusterSpec.FILE, Content.of("cluster: c\nmembers: {pi: 10.0.0.1}\n"));
    Host.Identity laptop = new Host.Identity("a", List.of(), Optional.empty(), "", false, false);

    assertThatThrownBy(() -> LiveSessions.requireCluster(() -> stick, laptop, Sessions.Purpose.ASK))
        .hasMessageContaining("cd to the folder that contains `seed`");
  }
}
