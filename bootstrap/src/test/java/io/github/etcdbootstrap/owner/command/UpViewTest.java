package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.UpStage;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpViewTest {
  private static final Destination PI = Destination.of("root@pi1");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final UpView view = new UpView(new PrintStream(out, true, StandardCharsets.UTF_8), true);

  private String shown() {
    return out.toString(StandardCharsets.UTF_8);
  }

  /** The connections end after the last step, which would look like a failure. */
  @Test
  void ignoresStepsAfterTheEnd() {
    view.begin(List.of(PI));
    view.step(PI, "nothing to change");
    view.end();
    String last = shown();
    view.detail(PI, "connection lost");
    assertThat(shown()).isEqualTo(last).contains("root@pi1 ", "nothing to change");
  }

  @Test
  void showsHowFarAHostIs() {
    view.begin(List.of(PI));
    view.begin(PI, UpStage.JAVA, "installing Java");
    assertThat(shown()).contains("root@pi1  Java, 0 s: installing Java");
    view.finish(PI, "Java installed");
    assertThat(shown()).contains("root@pi1: Java installed (0 s)");
  }

  /** A stolen Pi never answers, and would be shown as "connecting" for minutes. */
  @Test
  void showsOnlyTheHostsThatItContinuesWith() {
    Destination stolen = Destination.of("root@pi2");
    view.begin(List.of(PI, stolen));
    view.step(stolen, "connecting");
    int before = shown().length();
    view.resume(List.of(ReachedHosts.host("pi1", List.of())));
    view.step(PI, "restart etcd");
    assertThat(shown().substring(before)).contains("root@pi1 ").doesNotContain("root@pi2");
  }

  /** Ctrl-C interrupts the commands on the hosts. */
  @Test
  void doesNotReportInterruptedCommandsAsFailures() {
    view.begin(List.of(PI));
    view.step(PI, "restart etcd");
    view.stopped();
    view.step(PI, "failed");
    view.say("error: root@pi1 cannot be reached");
    assertThat(shown())
        .endsWith("restart etcd\nstopped: run the same command again to continue\n")
        .doesNotContain("failed", "error: ");
  }
}
