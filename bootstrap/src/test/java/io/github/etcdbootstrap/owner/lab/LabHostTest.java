package io.github.etcdbootstrap.owner.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Processes;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host.Mount;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class LabHostTest {
  private static final MemberName NAME = new MemberName("lab-1");
  private static final IpAddress ADDRESS = new IpAddress("127.23.79.1");

  /** A replacement for `etcd-run` that always starts the program. */
  private static final String RUN_ALWAYS =
      """
      #!/bin/sh
      [ "$1" = --check ] || exec "$ETCD_PROGRAM" 1000
      """;

  @TempDir private Path folder;
  private LabHost host;

  @BeforeEach
  void makeHost() throws IOException {
    host = lab();
    host.boot();
    Path release = Files.createDirectories(real(Layout.RELEASES).resolve("v3.5.2"));
    Files.copy(Path.of("/bin/sleep").toRealPath(), release.resolve("etcd"));
    host.link(Layout.CURRENT, "v3.5.2");
    host.write(new NodeFile(Layout.INIT_SCRIPT, Content.of("#"), Ownership.root(0755)));
    setRunner(RUN_ALWAYS);
  }

  @AfterEach
  void end() {
    host.shutDown();
  }

  private LabHost lab() {
    return new LabHost(folder.resolve("lab-1"), NAME, ADDRESS, folder.resolve("seed"));
  }

  private Path real(HostPath path) {
    return Path.of(host.place(path));
  }

  private void setRunner(String script) {
    host.write(new NodeFile(Layout.RUNNER, Content.of(script), Ownership.root(0755)));
  }

  private long pid() {
    List<Long> pids = host.service("etcd").pids();
    assertThat(pids).hasSize(1);
    return pids.get(0);
  }

  private static boolean isRunning(long pid) {
    return ProcessHandle.of(pid).isPresent()
        && new Processes(Path.of("/proc")).find(pid).isPresent();
  }

  @Test
  void theUserCountsAsRootAndAsEtcd() {
    HostPath file = HostPath.of("/etc/etcd/key.pem");
    Ownership secret = new Ownership("root", "etcd", 0640);
    host.write(new NodeFile(file, Content.of("x"), secret));

    Ownership seen = host.look(file).ownership().orElseThrow();
    assertThat(seen.mode()).isEqualTo(0640);
    assertThat(host.pathsNotOwnedBy(HostPath.of("/etc"), "etcd", "etcd")).isEmpty();
    assertThat(host.accounts().users().get("root").uid())
        .isEqualTo(host.accounts().users().get("etcd").uid());
    assertThat(host.identity().addresses()).extracting(a -> a.address()).containsExactly(ADDRESS);
  }

  @Test
  void theSeedCountsAsAnotherDisk() throws IOException {
    Path seed = Files.createDirectory(folder.resolve("seed"));

    Mount shared = host.mount(HostPath.of(seed.toString()));
    Mount own = host.mount(HostPath.of("/var/lib/etcd"));

    assertThat(shared.disks()).doesNotContainAnyElementsOf(own.disks());
    assertThat(shared.writable()).isTrue();
    assertThat(own.serial()).isEqualTo("unknown");
    assertThat(own.point()).isEqualTo(HostPath.of("/"));
  }

  @Test
  void acceptsALinkedFolder() throws IOException {
    Path disk = Files.createDirectory(folder.resolve("disk"));
    Files.createSymbolicLink(folder.resolve("lab-2"), disk);

    LabHost there = new LabHost(folder.resolve("lab-2"), NAME, ADDRESS, folder.resolve("seed"));

    assertThat(there.place()).isEqualTo(disk.toRealPath().toString());
  }

  @Test
  void startsAndStopsAChild() throws IOException {
    assertThat(host.service("etcd").status()).isEqualTo(Status.STOPPED);
    host.enable("etcd");
    host.start("etcd");

    long pid = pid();
    assertThat(host.service("etcd").status()).isEqualTo(Status.STARTED);
    assertThat(host.service("etcd").runlevels()).containsExactly("default");
    assertThat(Files.readString(Path.of(host.place(LabHost.PID_FILE)))).isEqualTo(pid + "\n");

    host.stop("etcd");

    assertThat(isRunning(pid)).isFalse();
    assertThat(host.service("etcd").status()).isEqualTo(Status.STOPPED);
    assertThat(Path.of(host.place(LabHost.PID_FILE))).doesNotExist();
  }

  /**
   * Under qemu, /proc shows the emulator instead of the program. The fake emulator starts no child,
   * because a new child has the command line of its parent at first.
   */
  @Test
  @Timeout(60)
  void findsAnEmulatedEtcdByItsArguments() throws IOException {
    Path emulator = Files.createDirectory(folder.resolve("emulator")).resolve("etcd");
    Files.copy(Path.of("/bin/sh").toRealPath(), emulator);
    setRunner(
        """
        #!/bin/sh
        [ "$1" = --check ] || exec %s -c 'while :; do :; done' etcd --config-file="$4"
        """
            .formatted(emulator));
    host.start("etcd");
    long pid = Long.parseLong(Files.readString(Path.of(host.place(LabHost.PID_FILE))).strip());
    while (!new Processes(Path.of("/proc")).executableOf(pid).endsWith("/emulator/etcd")) {
      Thread.onSpinWait();
    }

    assertThat(pid()).isEqualTo(pid);
    assertThat(host.service("etcd").status()).isEqualTo(Status.STARTED);
    host.stop("etcd");
    assertThat(isRunning(pid)).isFalse();
  }

  @Test
  @Timeout(60)
  void restartsAnEtcdThatHasEnded() throws IOException {
    HostPath pause = Layout.RUNNER.parent().child("sleep");
    host.write(new NodeFile(pause, Content.of("#!/bin/sh\n"), Ownership.root(0755)));
    host.start("etcd");
    long first = pid();
    ProcessHandle.of(first).orElseThrow().destroyForcibly();
    while (host.service("etcd").pids().stream().allMatch(pid -> pid == first)) {
      Thread.onSpinWait();
    }

    assertThat(host.service("etcd").status()).isEqualTo(Status.STARTED);
    host.stop("etcd");
    assertThat(host.service("etcd").status()).isEqualTo(Status.STOPPED);
  }

  @Test
  @Timeout(60)
  void aStopAlsoEndsTheDelayBeforeARestart() {
    host.start("etcd");
    ProcessHandle.of(pid()).orElseThrow().destroyForcibly();
    Optional<ProcessHandle> pause = Optional.empty();
    while (pause.isEmpty()) {
      pause = ProcessHandle.current().descendants().filter(LabHostTest::isDelay).findFirst();
    }

    host.stop("etcd");

    long pid = pause.get().pid();
    assertThat(Processes.waitFor(() -> !isRunning(pid), 1_000)).isTrue();
  }

  private static boolean isDelay(ProcessHandle process) {
    return process.info().commandLine().filter(line -> line.endsWith("sleep 5")).isPresent();
  }

  @Test
  void startsNothingAfterShuttingDown() {
    host.start("etcd");
    long pid = pid();
    host.shutDown();

    assertThat(isRunning(pid)).isFalse();
    assertThatThrownBy(() -> host.start("etcd"))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("ending");
  }

  /** The lab uses the same `etcd-run` as a Pi, with other paths. */
  @Test
  void refusesAnEmptyMemberWithoutAPermit() throws IOException {
    try (InputStream script = getClass().getResourceAsStream("/openrc/etcd-run")) {
      setRunner(Content.of(script.readAllBytes()).text());
    }
    host.makeFolder(Layout.MARKS, new Ownership("etcd", "etcd", 0750));
    host.makeFolder(HostPath.of("/var/lib/etcd"), new Ownership("etcd", "etcd", 0700));

    assertThatThrownBy(() -> host.start("etcd"))
        .hasMessageContaining("no write-ahead log")
        .hasMessageContaining(host.place(Layout.FIRST));
    assertThat(host.service("etcd").pids()).isEmpty();
  }

  @Test
  void aBootEndsTheEtcdOfAKilledLab() throws Exception {
    host.start("etcd");
    long pid = pid();
    awaitProgram(pid);
    Files.delete(Path.of(host.place(LabHost.PID_FILE)));
    Files.writeString(real(HostPath.of("/run/permit")), "of an earlier boot");

    LabHost next = lab();
    next.boot();

    assertThat(isRunning(pid)).isFalse();
    assertThat(real(HostPath.of("/run/permit"))).doesNotExist();
  }

  /** Waits until the script has become etcd. In between, neither may be found. */
  private static void awaitProgram(long pid) throws InterruptedException {
    Processes all = new Processes(Path.of("/proc"));
    while (all.find(pid).filter(process -> process.program().equals("etcd")).isEmpty()) {
      assertThat(isRunning(pid)).isTrue();
      Thread.sleep(5);
    }
  }

  /** The PID in an old file may belong to any process by now. */
  @Test
  void aBootIgnoresOtherProcesses() throws Exception {
    Process other = new ProcessBuilder("sleep", "1000").start();
    try {
      Files.writeString(Path.of(host.place(LabHost.PID_FILE)), other.pid() + "\n");
      host.boot();

      assertThat(other.isAlive()).isTrue();
    } finally {
      other.destroyForcibly().waitFor();
    }
  }
}
