package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.files.SingleRun;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShutDownClusterTest {

  private static final List<String> STEPS = List.of("pods", "system-pods", "k3s", "etcd");

  @TempDir private Path seed;
  private final RecordedProgress view = new RecordedProgress();
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final List<Pi> pis = IntStream.rangeClosed(1, 4).mapToObj(Pi::new).toList();

  /** A host that takes each step of the script `shutdown` when it is told to. */
  private final class Pi {
    final int number;
    final FakeRemote remote;
    volatile boolean isOff;
    boolean switchesOff = true;
    Optional<String> diesIn = Optional.empty();

    Pi(int number) {
      this.number = number;
      this.remote = new FakeRemote(number);
      remote.kept = TestDatabase.snapshot();
      remote.look.add("k3s-installed yes");
      remote.says.put("members", "");
    }

    RemoteHost connect(Destination to) {
      if (isOff) {
        throw SshException.of(to, new Commands.Outcome("ssh", 255, "", "No route to host"));
      }
      InvocationHandler calls =
          (proxy, method, words) ->
              method.getName().equals("run")
                      && words[0] instanceof HostCall call
                      && call.toString().equals("shutdown 20")
                  ? shutDown(call.input(), call.listener())
                  : method.invoke(remote, words);
      return (RemoteHost)
          Proxy.newProxyInstance(
              getClass().getClassLoader(), new Class<?>[] {RemoteHost.class}, calls);
    }

    private Commands.Outcome shutDown(CommandInput orders, OutputListener reports)
        throws InterruptedException {
      Iterator<String> steps = STEPS.iterator();
      try {
        take(steps.next(), reports);
        orders.writeTo(
            new ByteArrayOutputStream() {
              @Override
              public void flush() throws IOException {
                boolean isGo = toString(StandardCharsets.UTF_8).equals("go\n");
                reset();
                if (isGo && !steps.hasNext()) {
                  begun.add("power " + number);
                  isOff = switchesOff;
                  throw new EOFException();
                } else if (isGo) {
                  take(steps.next(), reports);
                }
              }
            });
      } catch (IOException e) {
        // The script has ended.
      }
      return new Commands.Outcome("shutdown", 0, "", "");
    }

    private void take(String step, OutputListener reports) throws IOException {
      if (diesIn.equals(Optional.of(step))) {
        isOff = true;
        throw new EOFException();
      }
      begun.add(step + " " + number);
      reports.out().accept("done " + step);
    }
  }

  @BeforeEach
  void threeMembersAndAnAgent() throws IOException {
    Files.writeString(
        seed.resolve("cluster.yml"),
        "cluster: k3s\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12, x-k3s-m-3: 192.168.7.13}\n");
    Files.writeString(seed.resolve(AgentList.FILE), "x-k3s-m-4: root@192.168.7.14\n");
    pis.subList(0, 3).forEach(pi -> pi.remote.healthy());
  }

  private ShutDownCluster step(boolean yes, boolean terminal) {
    UpContext context =
        TestContext.of(
            new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty()),
            new TypedCommand(List.of(), List.of(), Duration.ZERO, new SuggestedCommand("")),
            (to, mayAsk) ->
                pis.stream()
                    .filter(pi -> to.host().endsWith(".1" + pi.number))
                    .findFirst()
                    .orElseThrow()
                    .connect(to),
            null,
            view,
            terminal);
    return new ShutDownCluster(context, Duration.ofSeconds(20), yes, new SlowedClock());
  }

  /** Lets time pass at once, but gives the threads of the hosts a moment in each pause. */
  private static final class SlowedClock extends FakeClock {
    @Override
    public synchronized void sleep(Duration time) {
      new SystemClock().sleep(Duration.ofMillis(20));
      super.sleep(time);
    }
  }

  private int run() {
    return step(true, false).run(Fleet.unknown()).exit();
  }

  private String said() {
    return String.join("\n", view.said);
  }

  @Test
  void eachStepEndsOnAllPisBeforeTheNextAndAgentsStopBeforeServers() {
    assertThat(run()).isZero();

    assertThat(begun.stream().map(step -> step.equals("k3s 4") ? "agent" : step.split(" ")[0]))
        .containsExactly(
            ("pods ".repeat(4)
                    + "system-pods ".repeat(4)
                    + "agent "
                    + "k3s ".repeat(3)
                    + "etcd ".repeat(4)
                    + "power ".repeat(4))
                .split(" "));
    assertThat(said())
        .contains(
            Phrases.THIS_STOPS_ALL_PODS,
            "a service that expects a heartbeat will",
            "A snapshot of etcd is in " + seed.resolve("snapshots/saved-"),
            "Switched off: x-k3s-m-1, x-k3s-m-2, x-k3s-m-3, x-k3s-m-4.");
  }

  @Test
  void touchesNothingWithoutAYes() {
    assertThat(step(false, true).run(Fleet.unknown()).exit()).isZero();
    assertThat(step(false, false).run(Fleet.unknown()).exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(step(true, false).plan(Fleet.unknown()).exit()).isEqualTo(ExitCode.CHANGES_PENDING);

    assertThat(begun).isEmpty();
    assertThat(seed.resolve("snapshots")).doesNotExist();
  }

  @Test
  void needsNoMajority() {
    pis.get(0).isOff = true;
    pis.get(1).isOff = true;
    pis.get(2).remote.look.removeIf(line -> line.startsWith("health"));
    pis.get(2).remote.says.put("gate", "permit no");

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(said())
        .contains(
            "x-k3s-m-1 " + Phrases.IS_LEFT_AS_IT_IS,
            Phrases.NO_SNAPSHOT_WAS_SAVED,
            "Switched off: x-k3s-m-3, x-k3s-m-4.");
  }

  @Test
  void takesTheSnapshotFromAnyMemberThatCanGiveOne() {
    pis.subList(0, 2).forEach(pi -> pi.remote.kept = new byte[100]);
    pis.get(2).remote.look.removeIf(line -> line.startsWith("health"));
    pis.get(2).remote.look.add("etcd_debugging_mvcc_current_revision 7");

    assertThat(run()).isZero();
    assertThat(said()).contains("may lack the last writes, since x-k3s-m-3 was not healthy");
  }

  @Test
  void aSecondShutdownEndsAsTheFirstDoes() {
    List<CompletableFuture<Integer>> second = new ArrayList<>();
    SingleRun.of(
        seed + "/.shutdown",
        any -> false,
        () -> {
          second.add(HostTasks.start(this::run));
          Deadline.in(new SystemClock(), Duration.ofMinutes(1))
              .await(Duration.ofMillis(5), () -> !view.said.isEmpty());
          return ExitCode.OK;
        });

    assertThat(second.get(0).join()).isZero();
    assertThat(begun).isEmpty();
  }

  @Test
  void aBackupThatFailsIsOnlyAWarning() {
    pis.forEach(pi -> pi.remote.kept = new byte[100]);

    assertThat(run()).isZero();
    assertThat(said()).contains("warning: " + Phrases.NO_SNAPSHOT_WAS_SAVED, "is incomplete");
  }

  @Test
  void namesAPiThatDiesHalfWayAndOneThatStaysOn() {
    pis.get(0).diesIn = Optional.of("system-pods");
    pis.get(1).switchesOff = false;

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(said())
        .contains(
            "x-k3s-m-1 stopped answering while it was stopping its system pods",
            "x-k3s-m-2 has stopped its services, but " + Phrases.DOES_NOT_SEEM_TO_SWITCH_OFF,
            "Switched off: x-k3s-m-3, x-k3s-m-4.");
  }

  @Test
  void leavesTheMachineOfAnotherClusterOn() {
    pis.get(2).remote.look.add("token of-another-cluster");

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(begun).contains("power 1").noneMatch(step -> step.endsWith(" 3"));
  }

  @Test
  void namesAMemberThatAnOldCopyOfTheSeedLacks() {
    String listed =
        "5, started, x-k3s-m-5, https://192.168.7.15:2380, https://192.168.7.15:2379, false";
    pis.get(0).remote.says.put("members", listed);

    assertThat(run()).isEqualTo(ExitCode.FAILED);
    assertThat(said()).contains("x-k3s-m-5 " + Phrases.IS_LEFT_AS_IT_IS + ": it is not in " + seed);
  }

  @Test
  void aTaskThatHangsIsGivenUp() {
    CompletableFuture<String> never = new CompletableFuture<>();
    assertThat(HostTasks.within(Duration.ofMillis(10), never::join)).isEmpty();
    never.complete("late");
  }
}
