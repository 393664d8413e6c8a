package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.LiveLines;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpViewTest {
  private static final Destination PI = Destination.of("root@192.168.7.11").withKnownName("pi1");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final FakeClock clock = new FakeClock();
  private final UpView view =
      new UpView(
          new PrintStream(out, true, StandardCharsets.UTF_8),
          true,
          clock,
          question -> Optional.of("Y"),
          RemedyPrinter.PLAIN);

  private String shown() {
    return out.toString(StandardCharsets.UTF_8);
  }

  /** Returns the changing lines as they are drawn after some more seconds. */
  private String after(int seconds) {
    clock.sleep(Duration.ofSeconds(seconds));
    out.reset();
    view.redraw();
    return shown().replaceAll("\u001b\\[[?\\d]*\\w", "");
  }

  @Test
  void showsWhatAHostWaitsForWithOneTimeAndItsReason() {
    view.step(PI, "waiting for its etcd", Duration.ofMinutes(5));
    view.substep(PI, "the disk is full");
    assertThat(after(80))
        .isEqualTo("pi1  waiting for its etcd (1:20 of 5:00 min): the disk is full\n");
    view.step(PI, "installing K3s");
    assertThat(after(7)).isEqualTo("pi1  installing K3s (0:07 min)\n");
    view.output(PI, "waiting for its node (0:58 of 20:00 min)");
    assertThat(after(3)).isEqualTo("pi1  waiting for its node (1:01 of 20:00 min)\n");
  }

  @Test
  void takesTheTimeoutOfAStepFromItsCommand() {
    view.step(PI, "stopping etcd");
    view.commandStarted(Destination.of("root@192.168.7.11"), Duration.ofMinutes(3));
    view.commandStarted(Destination.of("root@192.168.7.12"), Duration.ofMinutes(9));
    assertThat(after(12)).isEqualTo("pi1  stopping etcd (0:12 of 3:00 min)\n");
    view.step(PI, "restarting", Duration.ofMinutes(5));
    view.commandStarted(PI, Duration.ofMinutes(1));
    assertThat(after(70)).isEqualTo("pi1  restarting (1:10 of 5:00 min)\n");
  }

  @Test
  void isNeverSilentForLongUntilItLeavesTheScreen() {
    view.finish(PI, "nothing to change");
    assertThat(after(1)).isEqualTo("pi1  nothing to change\n");
    view.end();
    assertThat(after(24)).isEqualTo("checking the cluster (0:24 min)\n");
    view.leaveScreen();
    assertThat(after(5)).isEmpty();
  }

  @Test
  void showsAChangeAsSomethingThatIsBeingDone() {
    view.step(PI, "setting up etcd");
    view.substep(PI, "remove member pi1");
    assertThat(after(1)).endsWith(": removing member pi1\n");
    view.substep(PI, "stop etcd");
    assertThat(after(1)).endsWith(": stopping etcd\n");
  }

  @Test
  void doesNotOverwriteAQuestion() {
    view.step(PI, "connecting");
    assertThat(LiveLines.whileAsking(() -> after(9))).isEmpty();
    assertThat(after(1)).contains("connecting");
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
    assertThat(shown().substring(before)).contains("pi1 ").doesNotContain("root@pi2");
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

  @Test
  void asksOnlyOnATerminal() {
    UpView log =
        new UpView(System.out, false, clock, question -> Optional.of("Y"), RemedyPrinter.PLAIN);

    assertThat(view.confirm("Continue?")).isTrue();
    assertThat(log.confirm("Continue?")).isFalse();
    assertThat(log.ask("Its name:")).isEmpty();
  }
}
