package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests in which order machines are updated and restarted, and what stops that. */
class UpdateSystemsTest {
  private static final SystemRequest UPDATE = request(Work.UPDATE);
  private static final String KERNEL = "change Upgrading linux-rpi (6.12.1-r0 -> 6.12.5-r0)";

  @TempDir private Path folder;
  private final FakeClock clock = new FakeClock();
  private final List<String> done = Collections.synchronizedList(new ArrayList<>());
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private OwnersFolder seed;

  private static SystemRequest request(Work work) {
    return new SystemRequest(work, Optional.empty(), Optional.empty());
  }

  /** Starts three members, of which the first one is the leader. */
  @BeforeEach
  void startCluster() {
    seed = OwnersFolder.at(folder.toString());
    String members = "  x-k3s-m-1: 192.168.7.11\n  x-k3s-m-2: 192.168.7.12\n";
    seed.replace(
        ClusterSpec.FILE,
        Content.of("cluster: k3s\nmembers:\n" + members + "  x-k3s-m-3: 192.168.7.13\n"),
        Folder.Access.ALL);
    for (FakeRemote host : hosts) {
      host.healthy().look.add("boot first");
      host.look.add("outdated kernel");
      host.kept = TestDatabase.snapshot();
      host.says.put("update plan", "alpine 3.22.1\n" + KERNEL);
      host.onReboot =
          () -> {
            host.look.replaceAll(line -> line.equals("boot first") ? "boot second" : line);
            host.look.remove("outdated kernel");
          };
    }
    hosts.get(0).look.add("etcd_server_is_leader 1");
    view.yes = true;
  }

  private int run(SystemRequest request) {
    return run(request, hosts.size());
  }

  private int run(SystemRequest request, int answering) {
    HostSurvey survey = FakeRemote.survey(hosts, answering);
    Fleet fleet =
        Fleet.unknown()
            .with(survey)
            .with(survey.hosts().stream().map(host -> HostResult.of(host, ExitCode.OK)).toList())
            .withExit(survey.missing().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
    return new UpdateSystems(all(), request, false, clock).run(fleet).exit();
  }

  private UpContext all() {
    UpSeed whole = new UpSeed(seed, null, "k3s", Optional.empty());
    TypedCommand line =
        new TypedCommand(
            List.of(), List.of(), Duration.ofMinutes(5), new SuggestedCommand("", " --up"));
    return new UpContext(
        whole,
        line,
        (to, mayAsk) ->
            hosts.stream()
                .filter(host -> host.reached().destination().equals(to) && !host.isOff)
                .findFirst()
                .orElseThrow(() -> new HostFailure("off", "on")),
        null,
        view,
        true);
  }

  private List<String> restarted() {
    return done.stream().filter(what -> what.matches(".* (reboot|poweroff)")).toList();
  }

  @Test
  void theLeaderIsUpdatedLast() {
    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(restarted())
        .containsExactly("x-k3s-m-2 reboot", "x-k3s-m-3 reboot", "x-k3s-m-1 reboot");
    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-3 keeps",
            "x-k3s-m-2 update fetch",
            "x-k3s-m-3 put /etcd-bootstrap/system/x-k3s-m-2 \"unknown updating\"",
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
        .contains("root@x-k3s-m-1: apk cannot update its packages: ERROR: unable to select");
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
        .contains("root@x-k3s-m-2: it has not come back after the restart")
        .contains("To continue: etcd-bootstrap up --up");
  }

  @Test
  void touchesNothingWhileAnotherMemberIsDown() {
    hosts.forEach(host -> host.says.put("gate", "down x-k3s-m-4\nvoters 4\npermit no"));
    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said)).contains("it stays on, since x-k3s-m-4 is down");
  }

  @Test
  void touchesNothingWhileVolumesAreCopied() {
    hosts.get(2).says.put("update copying", "copying yes");

    assertThat(run(request(Work.RESTART))).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
  }

  @Test
  void asksFirst() {
    view.yes = false;
    assertThat(run(UPDATE)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(done).noneMatch(what -> what.endsWith("keeps") || what.contains("put"));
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
        .hasMessageContaining("x-k3s-m-9 is none of the machines");
  }

  private static SystemRequest replace(String name) {
    return new SystemRequest(Work.REPLACE, Optional.empty(), Optional.of(Destination.of(name)));
  }

  @Test
  void aMachineIsSwitchedOffForANewCard() {
    hosts.get(2).onReboot = () -> hosts.get(2).isOff = true;

    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.OK);

    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-2 put /etcd-bootstrap/system/x-k3s-m-3 \"unknown awaiting-card\"",
            "x-k3s-m-3 poweroff",
            "x-k3s-m-2 del /etcd-bootstrap/disk/x-k3s-m-3");
    assertThat(restarted()).hasSize(1);
    assertThat(String.join("\n", view.said))
        .contains("take out the card", "\n  etcd-bootstrap card x-k3s-m-3\n");
  }

  @Test
  void theSameCommandSaysAgainWhatToDoWithAMachineThatIsOff() {
    String note = "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 awaiting-card\n";
    hosts.get(0).says.put("keys", note);

    assertThat(run(replace("x-k3s-m-3"), 2)).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said)).contains("\n  etcd-bootstrap card x-k3s-m-3\n");
  }

  private void runK3sOnTheThird() throws IOException {
    String node = Files.readString(Path.of("src/test/resources/k3s/node")).strip();
    for (FakeRemote host : hosts) {
      host.look.add("k3s-runs yes");
      host.says.put("minions", "{\"kvs\":[{\"value\":\"%s\"}]}".formatted(node));
    }
  }

  @Test
  void podsAreLetInOnceTheNewCardIsThere() throws IOException {
    runK3sOnTheThird();
    String note = "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 awaiting-card\n";
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(SystemRequest.NONE)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(done)
        .anyMatch(what -> what.endsWith(" node open x-k3s-m-3"))
        .anyMatch(what -> what.endsWith("/x-k3s-m-3 \"2026-11-01 current\""));
  }

  @Test
  void noCardIsTakenOutWhileAnotherMachineIsBeingUpdated() {
    String note = "/etcd-bootstrap/system/x-k3s-m-1\n2026-11-01 updating\n";
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.REFUSED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said))
        .contains("an update or restart of x-k3s-m-1 is not finished");
  }

  @Test
  void theOthersNeedAMajority() {
    hosts.get(2).says.put("gate", "voters 2\npermit yes");
    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.REFUSED);
    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said))
        .contains("the others have no majority without x-k3s-m-3");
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

  private static SystemRequest restart(String name) {
    return new SystemRequest(Work.RESTART, Optional.empty(), Optional.of(Destination.of(name)));
  }

  private int run(SystemRequest request, Fleet fleet) {
    return new UpdateSystems(all(), request, false, clock).run(fleet).exit();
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
        .anyMatch(what -> what.endsWith("/x-k3s-m-3 \"unknown current\""));
  }

  @ParameterizedTest
  @CsvSource({"aaaaaaaaaaaa, 1", "bbbbbbbbbbbb, 0"})
  void theSameCommandReplacesOnlyTheOldCard(String card, int switchedOff) {
    String note = "/etcd-bootstrap/system/x-k3s-m-3\nunknown awaiting-card card=aaaaaaaaaaaa\n";
    hosts.forEach(host -> host.says.put("keys", note));
    hosts.get(2).look.add("card-id " + card);
    hosts.get(2).onReboot = () -> hosts.get(2).isOff = true;
    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.OK);
    assertThat(restarted()).hasSize(switchedOff);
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
    assertThat(done).containsSubsequence("x-k3s-m-2 reboot", "x-k3s-m-2 date");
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
