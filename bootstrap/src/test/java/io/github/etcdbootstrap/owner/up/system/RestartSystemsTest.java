package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests in which order machines restart or are switched off, and what stops that. */
class RestartSystemsTest extends SystemsFixture {
  private static final String ALL = "host reboot --yes";
  private static final String SECOND = "host reboot x-k3s-m-2 --yes";
  private static final String RESTARTS = "/etcd-bootstrap/restarts";

  @Test
  void touchesNothingWhileAnotherMemberIsDown() {
    fleet.pis.forEach(pi -> pi.answer("gate.*", 0, "down x-k3s-m-4\nvoters 4\npermit no"));

    takesDown(ALL).expect(ExitCode.FAILED).says(Phrases.IT_STAYS_ON + " x-k3s-m-4 is down");
  }

  @Test
  void aMemberThatCannotBeAskedRestartsIfAnotherOneShowsTheRestUp() {
    fleet.pi(3).answer("gate.*", 0, "self unknown\npermit no");
    fleet.pi(1).answer("gate.*", 1, "");
    fleet.pi(2).answer("gate.*", 0, "down x-k3s-m-3\nvoters 3\nself up\npermit no");

    takesDown("host reboot x-k3s-m-3 --yes", 3).expect(0);
  }

  @ParameterizedTest
  @CsvSource({
    "down x-k3s-m-4;voters 5;self up;permit no, x-k3s-m-4 is down",
    "self unknown;permit no, rc-service etcd restart",
    "voters 3;self down;permit yes, etcd cannot tell"
  })
  void aMemberThatCannotBeAskedStaysOnOtherwise(String answerOfOthers, String message) {
    fleet.pi(3).answer("gate.*", 0, "self unknown\npermit no");
    fleet.pi(1).answer("gate.*", 0, answerOfOthers.replace(';', '\n'));
    fleet.pi(2).answer("gate.*", 0, answerOfOthers.replace(';', '\n'));

    takesDown("host reboot x-k3s-m-3 --yes").expect(ExitCode.FAILED).says(message);
  }

  @Test
  void touchesNothingWhileVolumesAreCopied() {
    fleet.pi(3).answer("update copying", 0, "copying yes");

    takesDown(ALL).expect(ExitCode.FAILED);
  }

  @Test
  void switchesOffOneMachine() {
    fleet.pi(3).afterCall("take-down off", fleet.pi(3)::switchOn);

    assertThat(fleet.type("host shutdown x-k3s-m-3 --yes").expect(0).calls(TAKE_DOWN))
        .containsExactly("x-k3s-m-3 take-down off");
    takesDown("host shutdown x-k3s-m-9 --yes")
        .expect(ExitCode.WRONG_INPUT)
        .says("x-k3s-m-9 is not a Pi of this cluster");
  }

  /** Leaves the note of an interrupted command. Each Pi is in its boot 1. */
  private void interrupted(long secondsAgo, String boots) {
    etcd().put(RESTARTS, fleet.now().getEpochSecond() - secondsAgo + " " + boots);
  }

  @Test
  void restartsGoOnWithTheMachinesThatAreLeft() {
    interrupted(0, "x-k3s-m-1=1 x-k3s-m-2=0 x-k3s-m-3=1");

    takesDown(ALL, 3, 1).expect(0);
    assertThat(etcd().withPrefix(RESTARTS)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, x-k3s-m-2=0", "100000, x-k3s-m-1=1 x-k3s-m-2=0 x-k3s-m-3=1"})
  void allRestartIfTheUnfinishedCommandWasAnotherOrIsOld(long age, String boots) {
    interrupted(age, boots);

    takesDown(ALL, 2, 3, 1).expect(0);
  }

  @Test
  void aMachineThatWasSwitchedOffAndIsOnAgainStaysOn() {
    interrupted(0, "x-k3s-m-3=0");
    etcd().put(RESTARTS + "-kind", fleet.now().getEpochSecond() + " off");

    takesDown("host shutdown x-k3s-m-3 --yes").expect(0).says("All have restarted since");
  }

  /** The last note is that of an older program, which has left the kind of an earlier one. */
  @ParameterizedTest
  @CsvSource({"0, restart", "60, off"})
  void anInterruptedRebootDoesNotCountAsAShutdown(long age, String kind) {
    interrupted(0, "x-k3s-m-3=0");
    etcd().put(RESTARTS + "-kind", fleet.now().getEpochSecond() - age + " " + kind);
    fleet.pi(3).afterCall("take-down off", fleet.pi(3)::switchOn);

    assertThat(fleet.type("host shutdown x-k3s-m-3 --yes").expect(0).calls(TAKE_DOWN))
        .containsExactly("x-k3s-m-3 take-down off");
  }

  @Test
  void warnsOfANoteThatStays() {
    fleet.pis.forEach(pi -> pi.answer("etcdctl del .*restarts", 1, "request timed out"));

    takesDown(SECOND, 2).expect(0).says("would skip them", "etcdctl del --prefix " + RESTARTS);
  }

  @Test
  void namesARebootThatFailsWithoutWaitingForIt() {
    fleet.pi(2).answer("take-down restart", 127, "reboot: not found");

    fleet.type(SECOND).expect(ExitCode.FAILED).says("it does not go down: reboot: not found");
  }

  /** With a host on the line, the earlier steps end well although another one is off. */
  @Test
  void aMemberThatIsOffCountsEvenIfItWasNotTyped() {
    fleet.pi(3).cutPower();

    takesDown("up root@192.168.7.11 --reboot x-k3s-m-2 --yes")
        .expect(ExitCode.FAILED)
        .says(Phrases.IT_STAYS_ON + " x-k3s-m-3 is down");
  }

  @Test
  void aMemberThatIsDownMayRestartWithoutAMajority() {
    fleet.pi(3).cutPower();
    fleet.pi(2).member().stop();
    fleet.pi(2).answer("program apply", 1, "");

    takesDown(SECOND, 2);
    assertThat(etcd().hasQuorum()).isTrue();
  }

  @Test
  void aSmallClusterPausesAfterSayingSo() {
    fleet = ModelFleets.etcd(2);

    takesDown(SECOND, 2).expect(0).says("With 2 members, etcd and K3s pause");
  }

  @Test
  void setsTheClockOfAMachineThatRestartsIn1970() {
    ModelPi pi = fleet.pi(2);
    pi.afterCall(
        "take-down restart", () -> pi.behind = Duration.between(Instant.EPOCH, fleet.now()));

    takesDown(SECOND, 2).expect(0);
    assertThat(pi.behind).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void saysWhyEtcdDoesNotComeBackAsSoonAsThePiDoes() {
    ModelPi pi = fleet.pi(2);
    pi.afterCall("take-down restart", () -> pi.delete("/etc/etcd"));
    pi.answer("etcd-reason", 0, "/var/lib/etcd is not mounted");

    assertThat(takesDown(SECOND, 2).expect(ExitCode.FAILED).out())
        .containsOnlyOnce("x-k3s-m-2: /var/lib/etcd is not mounted")
        .containsPattern("error: x-k3s-m-2: .*: /var/lib/etcd is not mounted");
  }
}
