package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests in which order machines are updated, and what stops that. */
class UpdateSystemsTest extends SystemsFixture {
  private static final SystemRequest UPDATE = request(Work.UPDATE);

  @Test
  void theLeaderIsUpdatedLast() {
    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(restarted())
        .containsExactly("x-k3s-m-2 reboot", "x-k3s-m-3 reboot", "x-k3s-m-1 reboot");
    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-3 keeps",
            "x-k3s-m-2 update fetch",
            "x-k3s-m-3 put /etcd-bootstrap/system/x-k3s-m-2 unknown updating",
            "x-k3s-m-2 update run",
            "x-k3s-m-2 reboot",
            "x-k3s-m-3 update fetch");
    assertThat(String.join("\n", view.said)).contains("x-k3s-m-1: update 1 package");
  }

  /** The lock of this run is gone with the connection. */
  @Test
  void locksEachMemberAgainAfterItsRestart() {
    hosts.get(1).says.put("lock", "busy");

    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(done.stream().filter(what -> what.matches(".* (reboot|lock)")))
        .containsExactly(
            "x-k3s-m-2 reboot",
            "x-k3s-m-2 lock",
            "x-k3s-m-3 reboot",
            "x-k3s-m-3 lock",
            "x-k3s-m-1 reboot",
            "x-k3s-m-1 lock");
  }

  @Test
  void aMachineThatIsCurrentAfterwardsDoesNotRestart() {
    hosts.forEach(host -> host.look.remove("outdated kernel"));

    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(done).contains("x-k3s-m-2 update keep");
  }

  @Test
  void firmwareNeedsARestart() {
    hosts.forEach(host -> host.look.remove("outdated kernel"));
    String firmware = "change Upgrading raspberrypi-bootloader (1-r0 -> 2-r0)";
    hosts.get(1).says.put("update plan", firmware);

    run(UPDATE);

    assertThat(restarted()).containsExactly("x-k3s-m-2 reboot");
  }

  @Test
  void nothingBeginsIfOneMachineCannotBeUpdated() {
    hosts.get(0).says.put("update plan", "conflict ERROR: unable to select packages: acct");

    assertThat(run(UPDATE)).isEqualTo(ExitCode.REFUSED);

    assertThat(String.join("\n", view.said))
        .contains("x-k3s-m-1: apk cannot update its packages: ERROR: unable to select");
    assertThat(done).noneMatch(what -> what.contains("update fetch"));
  }

  @Test
  void namesWhatIsMissing() {
    hosts.get(1).says.put("update plan", "free 400\nboot 20 70\nunreachable timeout\n" + KERNEL);

    run(UPDATE);

    assertThat(String.join("\n", view.said))
        .contains("its package mirror does not answer: timeout")
        .contains("its card has 400 MB free, and the update needs 500 MB")
        .contains("its boot partition has 20 MB free, and the update needs 70 MB");
  }

  @Test
  void aReleaseIsNotSkipped() {
    hosts.forEach(host -> host.says.put("update plan 3.24", "alpine 3.22.1"));
    assertThat(run(new SystemRequest(Work.UPDATE, Optional.of("3.24"), Optional.empty())))
        .isEqualTo(ExitCode.REFUSED);
    assertThat(String.join("\n", view.said))
        .contains("it runs Alpine 3.22, which can only be updated to 3.23");
  }

  @Test
  void stopsAtAMachineThatDoesNotComeBack() {
    hosts.get(1).onReboot = () -> hosts.get(1).isOff = true;

    assertThat(run(UPDATE)).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).containsExactly("x-k3s-m-2 reboot");
    assertThat(String.join("\n", view.said))
        .contains("x-k3s-m-2: it has not come back after the restart")
        .contains("To continue: etcd-bootstrap up --up");
  }

  @Test
  void asksFirst() {
    view.yes = false;
    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(done).noneMatch(what -> what.endsWith("keeps") || what.contains("put"));
  }

  /** Its programs may be damaged, although apk has nothing more to install. */
  @Test
  void finishesAnUpdateDuringWhichThePowerWasCut() throws IOException {
    runK3sOnTheThird();
    String note = "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 updating 3.23\n";
    hosts.forEach(host -> host.says.put("keys", note));
    hosts.get(2).look.add("system Alpine Linux v3.23");
    hosts.get(2).look.remove("outdated kernel");
    hosts.get(2).says.put("update plan 3.23", "alpine 3.23.0\ncut yes");

    assertThat(run(SystemRequest.NONE)).isEqualTo(ExitCode.OK);

    assertThat(done)
        .contains("x-k3s-m-3 update run 3.23", "x-k3s-m-3 update keep")
        .as("the note that says so stays until then")
        .noneMatch(what -> what.endsWith("closed\""));
  }

  @Test
  void asksTheGateAgainJustBeforeTheRestart() throws IOException {
    runK3sOnTheThird();
    FakeRemote third = hosts.get(2);
    third.before =
        () -> {
          if (done.contains("x-k3s-m-3 update run")) {
            third.says.put("gate", "down x-k3s-m-1\nvoters 3\npermit no");
            hosts.forEach(
                host ->
                    host.says.put("keys", "/etcd-bootstrap/system/x-k3s-m-3\nunknown updating\n"));
          }
        };
    Optional<Destination> only = Optional.of(Destination.of("x-k3s-m-3"));
    assertThat(run(new SystemRequest(Work.UPDATE, Optional.empty(), only)))
        .isEqualTo(ExitCode.FAILED);
    assertThat(restarted()).isEmpty();
    assertThat(done).containsSubsequence("x-k3s-m-3 update keep", "x-k3s-m-2 node open x-k3s-m-3");
  }

  @Test
  void aClosedNodeIsOpenedThroughAnyServerWhileAMemberIsOff() throws IOException {
    runK3sOnTheThird();
    hosts.forEach(
        host -> host.says.put("keys", "/etcd-bootstrap/system/x-k3s-m-3\nunknown closed\n"));
    hosts.get(1).exits.put("node open x-k3s-m-3", 1);
    HostSurvey survey = FakeRemote.survey(List.of(hosts.get(1), hosts.get(2), hosts.get(0)), 2);
    run(
        SystemRequest.NONE,
        Fleet.unknown()
            .with(survey)
            .with(survey.hosts().stream().map(host -> HostResult.of(host, ExitCode.OK)).toList())
            .withExit(ExitCode.FAILED));
    assertThat(done)
        .contains("x-k3s-m-3 node open x-k3s-m-3")
        .anyMatch(what -> what.endsWith("/x-k3s-m-3 unknown current"));
  }

  @ParameterizedTest
  @EnumSource(value = Work.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void failsOrDoesTheSameIfAQuestionFails(Work work) {
    FailingQuestions.check(folder, place -> new UpdateSystemsTest().jobOnTheThird(work, place));
  }

  /** Returns a job whose result is what it did to the third machine and its node. */
  private FailingQuestions.Job jobOnTheThird(Work work, Path place) throws IOException {
    folder = place;
    startCluster();
    runK3sOnTheThird();
    if (work == Work.REPLACE) {
      hosts.get(2).onReboot = () -> hosts.get(2).isOff = true;
    }
    SystemRequest request =
        new SystemRequest(work, Optional.empty(), Optional.of(Destination.of("x-k3s-m-3")));
    return new FailingQuestions.Job(
        hosts,
        () ->
            run(request) != ExitCode.OK
                ? Optional.empty()
                : Optional.of(
                    done.stream()
                        .map(what -> what.replaceFirst("^\\S+ ", ""))
                        .filter(
                            what ->
                                what.matches(
                                    "reboot|poweroff|update run|node (close|open).*|put .*"))
                        .toList()));
  }

  /** A run without a request does nothing unless an earlier one was interrupted. */
  @Test
  void finishesWhatAnInterruptedRunHasLeft() {
    assertThat(run(SystemRequest.NONE)).isEqualTo(ExitCode.OK);
    assertThat(done).noneMatch(what -> what.contains("update"));

    hosts.get(0).says.put("keys", "/etcd-bootstrap/system/x-k3s-m-2\n2026-11-01 updating\n");
    assertThat(run(SystemRequest.NONE)).isEqualTo(ExitCode.OK);
    assertThat(restarted()).containsExactly("x-k3s-m-2 reboot");
  }
}
