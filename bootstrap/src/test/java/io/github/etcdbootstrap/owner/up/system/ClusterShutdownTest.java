package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.files.SingleRun;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClusterShutdownTest {
  private static final String SHUTDOWN = "cluster shutdown --yes";

  private final ModelFleet fleet = ModelFleets.complete();

  /** Returns the step of the script `shutdown` that a Pi has taken last. */
  private static String stepOf(ModelPi pi) {
    return pi.isOn ? pi.read("/run/etcd-bootstrap/shutdown") : "power";
  }

  @Test
  void eachStepEndsOnAllPisBeforeTheNextAndAgentsStopBeforeServers() {
    List<String> steps = new CopyOnWriteArrayList<>();
    fleet.pis.forEach(
        pi ->
            pi.afterCall(
                "shutdown .*",
                () -> steps.add(pi.number == 4 ? stepOf(pi).replace("k3s", "agent") : stepOf(pi))));

    fleet
        .type(SHUTDOWN)
        .expect(0)
        .says(
            Phrases.THIS_STOPS_ALL_PODS,
            "a service that expects a heartbeat will",
            "A snapshot of etcd is in ~/seed/snapshots/saved-",
            "Switched off: x-k3s-m-1, x-k3s-m-2, x-k3s-m-3, x-k3s-m-4.");

    assertThat(steps.stream().takeWhile(step -> !step.equals("power")))
        .containsExactly(
            ("pods ".repeat(4)
                    + "system-pods ".repeat(4)
                    + "agent "
                    + "k3s ".repeat(3)
                    + "etcd ".repeat(4))
                .split(" "));
  }

  @Test
  void touchesNothingWithoutAYes() {
    List<String> changes = ReachedHosts.changesIn(fleet);

    fleet.type("cluster shutdown", "no").expect(0);
    fleet.type("cluster shutdown").expect(ExitCode.REFUSED);
    fleet.type(SHUTDOWN + " --plan").expect(ExitCode.CHANGES_PENDING);

    assertThat(changes).isEmpty();
  }

  @Test
  void needsNoMajority() {
    fleet.pi(1).cutPower();
    fleet.pi(2).cutPower();
    fleet.pi(3).member().stop();
    fleet.pi(3).answer("gate.*", 0, "permit no");

    fleet
        .type(SHUTDOWN)
        .expect(ExitCode.FAILED)
        .says(
            "x-k3s-m-1 " + Phrases.IS_LEFT_AS_IT_IS,
            Phrases.NO_SNAPSHOT_WAS_SAVED,
            "Switched off: x-k3s-m-3, x-k3s-m-4.");
  }

  @Test
  void aBackupThatFailsIsOnlyAWarning() {
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void after(ModelPi pi, HostCall call) {
            call.file()
                .ifPresent(file -> Unchecked.of(() -> Files.write(Path.of(file), new byte[100])));
          }
        });

    fleet
        .type(SHUTDOWN)
        .expect(0)
        .says("warning: " + Phrases.NO_SNAPSHOT_WAS_SAVED, "is incomplete");
  }

  @Test
  void namesAPiThatDiesHalfWayAndOneThatStaysOn() {
    fleet.pi(1).afterCall("shutdown .*", fleet.pi(1)::cutPower);
    fleet.pi(2).answer("shutdown .*", 0, "done pods\ndone system-pods\ndone k3s\ndone etcd");

    fleet
        .type(SHUTDOWN)
        .expect(ExitCode.FAILED)
        .says(
            "x-k3s-m-1 stopped answering while it was stopping its system pods",
            "x-k3s-m-2 has stopped its services, but " + Phrases.DOES_NOT_SEEM_TO_SWITCH_OFF,
            "Switched off: x-k3s-m-3, x-k3s-m-4.");
  }

  @Test
  void leavesTheMachineOfAnotherClusterOn() {
    fleet.pi(3).unreported = "token .*";
    fleet.pi(3).report("token of-another-cluster");

    assertThat(fleet.type(SHUTDOWN).expect(ExitCode.FAILED).pisOf("shutdown"))
        .containsOnly(1, 2, 4);
  }

  @Test
  void namesAMemberThatAnOldCopyOfTheSeedLacks() {
    fleet.pis.forEach(
        pi ->
            pi.answer(
                "etcdctl member list",
                0,
                "5, started, x-k3s-m-5, https://192.168.7.15:2380, , false"));

    fleet
        .type(SHUTDOWN)
        .expect(ExitCode.FAILED)
        .says("x-k3s-m-5 " + Phrases.IS_LEFT_AS_IT_IS + ": it is not in ~/seed");
  }

  @Test
  void aTaskThatHangsIsGivenUp() {
    CompletableFuture<String> never = new CompletableFuture<>();
    assertThat(HostTasks.within(Duration.ofMillis(10), never::join)).isEmpty();
    never.complete("late");
  }

  @Test
  void takesTheSnapshotFromAnyMemberThatCanGiveOne() {
    fleet.pis.subList(0, 2).forEach(pi -> pi.answer("snapshot.*", 1, ""));
    fleet.pi(3).unreported = "health .*";

    fleet
        .type(SHUTDOWN)
        .expect(0)
        .says("may lack the last writes, since x-k3s-m-3 was not healthy");
  }

  @Test
  @Timeout(60)
  void aSecondShutdownEndsAsTheFirstDoes() {
    CompletableFuture<Integer> isWaiting = new CompletableFuture<>();
    CompletableFuture<Integer> first = new CompletableFuture<>();
    List<CompletableFuture<ModelRun>> second = new ArrayList<>();
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void waiting() {
            isWaiting.complete(0);
            first.join();
          }
        });

    first.complete(
        SingleRun.of(
            fleet.seed().nameOf(".shutdown"),
            any -> false,
            () -> {
              second.add(HostTasks.start(() -> fleet.type(SHUTDOWN)));
              return Unchecked.of(isWaiting::get);
            }));

    assertThat(second.get(0).join().expect(0).calls()).isEmpty();
  }
}
