package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
@Needs(Needs.LINUX)
class AlpineHostTest {
  @TempDir Path top;
  TestRoot host;
  Processes processes;
  SupervisedProcesses supervised;
  AlpineHost openRc;
  final Set<Long> seen = new HashSet<>();

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    String path = FakeCommands.install(host);
    processes = new Processes(Path.of("/proc"));
    supervised = new SupervisedProcesses(host.root, processes, 100, Set.of("--own=" + top));
    openRc = alpine(path);
    host.put("etc/init.d/etcd", "#!/sbin/openrc-run\n");
  }

  private AlpineHost alpine(String path) {
    return new AlpineHost(host.real("sys"), path, ChecksumCacheMode.NONE, supervised);
  }

  @AfterEach
  void endAll() {
    supervised.processes("etcd").forEach(p -> seen.add(p.pid()));
    seen.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
  }

  /** Waits until the fake has started its process; supervise-daemon itself returns only then. */
  private List<Long> startAndAwaitPids() throws InterruptedException {
    openRc.start("etcd");
    while (supervised.pids("etcd").isEmpty() || !isSleep(supervised.pids("etcd").get(0))) {
      Thread.sleep(5);
    }
    supervised.processes("etcd").forEach(p -> seen.add(p.pid()));
    return supervised.pids("etcd");
  }

  private boolean isSleep(long pid) {
    return processes.find(pid).filter(p -> p.program().equals("sleep")).isPresent();
  }

  private boolean runs(long pid) {
    return processes.find(pid).isPresent();
  }

  @Test
  void readsTheStatusFromTheExitCode() {
    Map<Integer, Status> codes =
        Map.of(
            0,
            Status.STARTED,
            3,
            Status.STOPPED,
            32,
            Status.CRASHED,
            64,
            Status.CRASHED,
            1,
            Status.STOPPED);
    codes.forEach(
        (code, status) -> {
          host.put("answer", code.toString());
          assertThat(openRc.service("etcd").status()).as("exit %d", code).isEqualTo(status);
        });
  }

  /**
   * These states only count while a process starts or stops the service. If that process was
   * killed, OpenRC would report them for ever.
   */
  @ParameterizedTest
  @CsvSource({"4, STOPPING", "8, STARTING", "16, INACTIVE"})
  void aTransitionalStateCountsOnlyWhileAProcessWorksOnIt(String code, Status status)
      throws Exception {
    host.put("answer", code);
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.CRASHED);

    Process starting = openRcRun("start");
    assertThat(openRc.service("etcd").status()).isEqualTo(status);

    starting.destroyForcibly().waitFor();
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.CRASHED);
    openRcRun("status");
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.CRASHED);
  }

  @Test
  void aTransitionalStateCountsWhileTheServiceHasAProcess() throws Exception {
    startAndAwaitPids();
    host.put("answer", "8");
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.STARTING);
  }

  /** Starts a service's script the way the kernel does. */
  private Process openRcRun(String verb) throws Exception {
    Path script = host.put("openrc-run", "#!/bin/sh\necho ready\nwhile :; do sleep 1; done\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Process process =
        new ProcessBuilder(script.toString(), Layout.SERVICES.child("etcd").value(), verb).start();
    seen.add(process.pid());
    assertThat(process.inputReader().readLine()).isEqualTo("ready");
    return process;
  }

  @Test
  void looksForProcessesIfTheInitScriptIsALink() throws Exception {
    startAndAwaitPids();
    host.put("answer", "3");
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.STOPPED);

    Files.delete(host.real("etc/init.d/etcd"));
    host.link("etc/init.d/etcd", "/srv/mine");
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.STARTED);
  }

  @Test
  void aServiceWithoutAnInitScriptIsAbsent() throws Exception {
    Files.delete(host.real("etc/init.d/etcd"));
    assertThat(openRc.service("etcd"))
        .isEqualTo(new ServiceState(Status.ABSENT, List.of(), List.of()));
    assertThat(host.real("calls")).doesNotExist();
  }

  @Test
  void addsAServiceToTheDefaultRunlevel() {
    assertThat(openRc.service("etcd").runlevels()).isEmpty();
    openRc.enable("etcd");
    assertThat(openRc.service("etcd").runlevels()).containsExactly("default");
    assertThat(host.text("calls")).contains("rc-update add etcd default\n");
    assertThatThrownBy(() -> openRc.enable("none"))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("service `none' does not exist");
  }

  @Test
  void removesAServiceFromAnotherRunlevel() {
    host.put("etc/runlevels/boot/etcd", "");
    openRc.enable("etcd");
    assertThat(openRc.service("etcd").runlevels()).containsExactly("boot", "default");
    openRc.disable("etcd", "boot");
    assertThat(openRc.service("etcd").runlevels()).containsExactly("default");
    assertThatThrownBy(() -> openRc.disable("etcd", "boot"))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("is not in the runlevel");
  }

  @Test
  void findsTheSupervisedProcessAndNotTheSupervisor() throws Exception {
    List<Long> pids = startAndAwaitPids();
    assertThat(pids).hasSize(1).doesNotContain(supervisor());
    host.put("run/openrc/options/etcd/child_pid", pids.get(0) + "\n");
    assertThat(openRc.service("etcd")).isEqualTo(new ServiceState(Status.STARTED, List.of(), pids));
    openRc.stop("etcd");
    assertThat(runs(pids.get(0))).isFalse();
    assertThat(openRc.service("etcd").status()).isEqualTo(Status.STOPPED);
  }

  private long supervisor() {
    return Long.parseLong(host.text("run/supervise-etcd.pid").strip());
  }

  @Test
  void endsAProcessThatItsSupervisorLeftBehind() throws Exception {
    List<Long> pids = startAndAwaitPids();
    host.put("orphans", "");
    openRc.stop("etcd");
    assertThat(runs(pids.get(0))).isFalse();
  }

  @Test
  void killsTheProcessesIfOpenRcCannotStopThem() throws Exception {
    List<Long> pids = startAndAwaitPids();
    long supervisor = supervisor();
    host.put("stuck", "");
    openRc.stop("etcd");
    assertThat(runs(pids.get(0)) || runs(supervisor)).isFalse();
    assertThat(host.text("calls")).contains("rc-service etcd zap");
  }

  @Test
  void findsTheChildOfAKilledSupervisor() throws Exception {
    long child = startAndAwaitPids().get(0);
    host.put("run/openrc/options/etcd/child_pid", child + "\n");
    host.put("run/openrc/options/etcd/exec", "/bin/sleep\n");
    Files.delete(host.real("run/supervise-etcd.pid"));
    assertThat(supervised.pids("etcd")).containsExactly(child);
    assertThat(openRc.service("etcd"))
        .isEqualTo(new ServiceState(Status.CRASHED, List.of(), List.of(child)));
    host.put("run/openrc/options/etcd/exec", "/usr/local/bin/other\n");
    assertThat(supervised.pids("etcd")).isEmpty();
  }

  /** The arguments name this host's files, so it does not matter who started the process. */
  @Test
  void findsAProcessThatWasStartedByHandByItsArguments() throws Exception {
    Process own = etcd("--own=" + top);
    Process strange = etcd("--own=" + top + "/other");
    assertThat(supervised.pids("etcd")).contains(own.pid()).doesNotContain(strange.pid());
    openRc.stop("etcd");
    assertThat(own.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(strange.isAlive()).isTrue();
  }

  private Process etcd(String argument) throws Exception {
    Path script = host.put("opt/etcd", "#!/bin/sh\necho ready\nwhile :; do sleep 1; done\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Process process = new ProcessBuilder(script.toString(), argument).start();
    seen.add(process.pid());
    assertThat(process.inputReader().readLine()).isEqualTo("ready");
    return process;
  }

  @Test
  void ignoresAnotherProcessWithThePidOfAnOldFile() throws Exception {
    Process stranger = new ProcessBuilder("sleep", "300").start();
    seen.add(stranger.pid());
    for (String file : List.of("run/supervise-etcd.pid", "run/etcd.pid")) {
      host.put(file, stranger.pid() + "\n");
    }
    host.put("run/openrc/options/etcd/child_pid", stranger.pid() + "\n");
    assertThat(supervised.processes("etcd")).isEmpty();
    // A program without supervisor, as Alpine's own package starts it, is known by its name.
    assertThat(supervised.pids("sleep")).isEmpty();
    host.put("run/sleep.pid", stranger.pid() + "\n");
    while (!isSleep(stranger.pid())) {
      Thread.sleep(5);
    }
    assertThat(supervised.pids("sleep")).containsExactly(stranger.pid());
  }

  @Test
  void reportsWhyAStartWasRefused() {
    host.put("refusal", " * etcd-run: not starting etcd: no permit\n");
    assertThatThrownBy(() -> openRc.start("etcd"))
        .isInstanceOf(HostFailure.class)
        .hasMessage("`rc-service etcd start` failed: * etcd-run: not starting etcd: no permit");
  }

  @Test
  void looksForProcessesWithoutOpenRc() {
    AlpineHost none = alpine(top.toString());
    assertThat(none.service("etcd").status()).isEqualTo(Status.STOPPED);
  }

  @Test
  void theFakeCommandsAreValidShell() {
    Commands real = new Commands(Commands.PATH);
    for (String name : host.names("/bin")) {
      real.run(Duration.ofMinutes(1), "sh", "-n", host.real("bin/" + name).toString())
          .orFail("fix the fake command");
    }
  }
}
