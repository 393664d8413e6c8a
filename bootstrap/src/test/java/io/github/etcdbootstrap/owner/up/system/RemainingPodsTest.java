package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of gates, pods and restart, from the laptop and in the timer of an update. */
@Needs(Needs.LINUX)
class RemainingPodsTest extends SystemsFixture {
  private static final String REBOOT = "host reboot x-k3s-m-2 --yes";

  @ParameterizedTest
  @CsvSource({"reboot, restart", "shutdown, off"})
  void thePodsEndBetweenTwoAnswersOfTheGate(String job, String order) {
    runK3s();
    fleet.pi(2).answer("pods end.*", 0, "killed home/deaf\nended");
    fleet.pi(2).afterCall("take-down off", fleet.pi(2)::switchOn);

    ModelRun run = fleet.type("host " + job + " x-k3s-m-2 --yes");

    assertThat(run.expect(0).says("were killed: home/deaf").calls())
        .containsSequence(
            "x-k3s-m-2 gate",
            "x-k3s-m-2 pods end 120",
            "x-k3s-m-2 gate",
            "x-k3s-m-2 take-down " + order);
  }

  @Test
  void thePodsStartAgainIfAnotherMemberFailsWhileTheyEnd() {
    runK3s();
    fleet.pi(2).afterCall("pods end.*", fleet.pi(3)::cutPower);

    ModelRun run = takesDown(REBOOT).expect(ExitCode.FAILED).says("x-k3s-m-3 is down");

    assertThat(run.pisOf("pods resume")).containsExactly(2);
  }

  @Test
  void podsThatCannotBeEndedDoNotStopTheReboot() {
    runK3s();
    fleet.pi(2).answer("pods end.*", 126, "sleep: I/O error");

    takesDown(REBOOT, 2).expect(0).says("may not get their grace period: sleep: I/O error");
  }

  /** A function stands for `sh`, which would run the scripts `gate` and `pods`. */
  @ParameterizedTest
  @CsvSource({
    "yes, :,               end 120; reboot",
    "yes, permit=no,       end 120; resume",
    "yes, touch $run/keep, end 120; resume",
    "no,  :,               ''"
  })
  void theTimerOfAnUpdateKeepsTheSameOrder(
      String permit, String whilePodsEnd, String expected, @TempDir Path folder) {
    String functions = Program.script("ssh/update").text().replaceFirst("(?s)case \\$action.*", "");
    String timer =
        """
        run=%s permit=%s
        sh() { shift 3; if [ $# = 0 ]; then echo permit $permit; else echo "$@"; %s; fi; }
        restart_alone
        """
            .formatted(folder, permit, whilePodsEnd);
    String script =
        functions.replace("reboot", "echo reboot") + PackageUpdate.timerFunctions().text() + timer;

    Commands.Outcome ended =
        Commands.ofUser(Map.of()).run(Duration.ofMinutes(1), "sh", "-c", script);

    assertThat(ended.out().replace("\n", "; ")).as(ended.err()).isEqualTo(expected);
  }
}
