package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests in which order machines restart or are switched off, and what stops that. */
class RestartSystemsTest extends SystemsFixture {
  @Test
  void touchesNothingWhileAnotherMemberIsDown() {
    hosts.forEach(host -> host.says.put("gate", "down x-k3s-m-4\nvoters 4\npermit no"));
    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said)).contains(Phrases.IT_STAYS_ON + " x-k3s-m-4 is down");
  }

  @Test
  void touchesNothingWhileVolumesAreCopied() {
    hosts.get(2).says.put("update copying", "copying yes");

    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
  }

  @Test
  void switchesOffOneMachine() {
    assertThat(
            run(
                new SystemRequest(
                    Work.OFF, Optional.empty(), Optional.of(Destination.of("x-k3s-m-3")))))
        .isEqualTo(ExitCode.OK);
    assertThat(restarted()).containsExactly("x-k3s-m-3 poweroff");

    SystemRequest unknown =
        new SystemRequest(Work.OFF, Optional.empty(), Optional.of(Destination.of("x-k3s-m-9")));
    assertThatThrownBy(() -> run(unknown))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("x-k3s-m-9 is not a Pi of this cluster");
  }

  /** The first machine had restarted before the command was interrupted. */
  @Test
  void restartsGoOnWithTheMachinesThatAreLeft() {
    String boots = "x-k3s-m-1=first x-k3s-m-2=zeroth x-k3s-m-3=first";
    String note = "%d %s\n".formatted(clock.now().getEpochSecond(), boots);
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.OK);

    assertThat(restarted()).containsExactly("x-k3s-m-3 reboot", "x-k3s-m-1 reboot");
    assertThat(done).anyMatch(what -> what.endsWith(" del /etcd-bootstrap/restarts"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, x-k3s-m-2=zeroth",
    "100000, x-k3s-m-1=first x-k3s-m-2=zeroth x-k3s-m-3=first",
  })
  void allRestartIfTheUnfinishedCommandWasAnotherOrIsOld(long age, String boots) {
    String note = "%d %s\n".formatted(clock.now().getEpochSecond() - age, boots);
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.OK);

    assertThat(restarted()).hasSize(3);
  }

  @Test
  void aMachineThatWasSwitchedOffAndIsOnAgainStaysOn() {
    SystemRequest off =
        new SystemRequest(Work.OFF, Optional.empty(), Optional.of(Destination.of("x-k3s-m-3")));
    String note = "%d x-k3s-m-3=zeroth\n".formatted(clock.now().getEpochSecond());
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(off)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(view.said).contains("All have restarted since the same command was interrupted.");
  }

  private static SystemRequest restart(String name) {
    return new SystemRequest(Work.RESTART, Optional.empty(), Optional.of(Destination.of(name)));
  }

  /** With a host on the line, the earlier steps end well although another one is off. */
  @Test
  void aMemberThatIsOffCountsEvenIfItWasNotTyped() {
    HostSurvey survey = FakeRemote.survey(hosts, 2);
    Fleet fleet =
        Fleet.unknown()
            .with(survey)
            .with(survey.hosts().stream().map(host -> HostResult.of(host, ExitCode.OK)).toList());
    assertThat(run(restart("x-k3s-m-2"), fleet)).isEqualTo(ExitCode.FAILED);
    assertThat(restarted()).isEmpty();
  }

  @Test
  void aMemberThatIsDownMayRestartWithoutAMajority() {
    FakeRemote third = hosts.get(2);
    third.look.removeIf(line -> line.startsWith("health"));
    third.onReboot =
        () -> third.healthy().look.replaceAll(line -> line.replace("boot first", "boot second"));
    run(
        restart("x-k3s-m-3"),
        Fleet.unknown().with(FakeRemote.survey(hosts, 3)).withExit(ExitCode.FAILED));
    assertThat(restarted()).containsExactly("x-k3s-m-3 reboot");
  }

  @Test
  void aSmallClusterPausesAfterSayingSo() {
    hosts.forEach(host -> host.says.put("gate", "voters 2\npermit yes"));
    assertThat(run(restart("x-k3s-m-2"))).isEqualTo(ExitCode.OK);
    assertThat(view.said).contains("With 2 members, etcd and K3s pause while one restarts.");
    assertThat(restarted()).containsExactly("x-k3s-m-2 reboot");
  }

  @Test
  void setsTheClockOfAMachineThatRestartsIn1970() {
    FakeRemote second = hosts.get(1);
    second.onReboot =
        () ->
            second.look.replaceAll(
                line ->
                    line.replace("boot first", "boot second")
                        .replaceFirst("^clock .*", "clock 60"));
    run(restart("x-k3s-m-2"));
    assertThat(done).containsSubsequence("x-k3s-m-2 reboot", "x-k3s-m-2 set-clock");
  }
}
