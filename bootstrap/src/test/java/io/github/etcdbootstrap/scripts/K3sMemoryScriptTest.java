package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the script `k3s-needs` does about pods that take all memory. */
@Needs(Needs.BUSYBOX)
class K3sMemoryScriptTest {
  private ScriptHost host;
  private Path script;

  @BeforeEach
  void aServer(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
    script = host.put("k3s-needs", Program.k3sNeedsScript().content().text());
    host.put("etc/init.d/k3s", "command_args=server\n");
    host.put("etc/runlevels/default/crond", "");
    host.put("proc/self/mountinfo", "21 1 179:2 / / rw shared:1 - ext4 /dev/mmcblk0p2 rw\n");
    host.put("run/openrc/options/k3s/child_pid", "20");
    host.command("modprobe", "true");
    host.command("supervise-daemon", "echo --oom-score-adj");
    run("meet");
  }

  private String run(String action) {
    return host.run("sh %s %s".formatted(script, action));
  }

  /** Returns the file with the score of a new process. */
  private Path process(int pid, int parent, int score) throws IOException {
    host.put("proc/%d/status".formatted(pid), "PPid:\t%d\n".formatted(parent));
    return host.put("proc/%d/oom_score_adj".formatted(pid), score + "\n");
  }

  @Test
  void protectsARunningK3sButNotItsPods() throws IOException {
    Path supervisor = process(10, 1, 0);
    process(20, 10, -999);
    Path containerd = process(30, 20, 0);
    Path shim = process(200, 1, 1);
    Path pod = process(300, 200, 1000);
    Files.createSymbolicLink(
        shim.resolveSibling("exe"),
        host.put("var/lib/rancher/k3s/data/abc/bin/containerd-shim-runc-v2", ""));
    assertThat(run("check")).isEqualTo("missing protection from the OOM killer");

    assertThat(run("meet")).isEmpty();

    assertThat(List.of(supervisor, containerd, shim))
        .allSatisfy(score -> assertThat(score).hasContent("-999"));
    assertThat(pod).hasContent("1000");
    assertThat(run("start")).contains("echo -999 >/proc/self/oom_score_adj");
  }

  /** Every later process would inherit the score. */
  @Test
  void doesNotTakeInitForASupervisorThatHasDied() throws IOException {
    Path init = process(1, 0, 0);
    process(20, 1, -999);

    assertThat(run("meet")).isEmpty();
    assertThat(init).hasContent("0");
  }

  @Test
  void givesCrondASupervisorWhoseScoreItDoesNotInherit() throws IOException {
    Path started = Files.createDirectories(host.root.resolve("run/openrc/started"));
    Files.createSymbolicLink(started.resolve("crond"), Path.of("/etc/init.d/crond"));
    String show = "\ndefault_start() { echo $supervisor $supervise_daemon_args $pidfile; }; ";

    assertThat(run("check")).isEqualTo("missing a supervisor for crond");
    assertThat(host.run(run("crond") + show + "default_start")).isEmpty();
    assertThat(host.run(run("crond") + show + "pidfile=/run/crond.pid; start"))
        .isEqualTo("supervise-daemon --oom-score-adj 0");

    host.put("etc/init.d/crond", "start() { crond; }\n");
    assertThat(run("check")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "crond --start --pidfile /run/crond.pid, deferred a crond that can be stopped",
    "crond --start --respawn-delay 20, ''",
    "k3s --start --pidfile /run/k3s.pid, ''"
  })
  void aSupervisorWithCrondsPidfileTakesAReboot(String arguments, String state) throws IOException {
    host.put("proc/9/comm", "supervise-daemo\n");
    host.put("proc/9/stat", "9 (supervise-daemo) S 1\n");
    host.put("proc/9/cmdline", ("supervise-daemon " + arguments).replace(' ', '\0'));

    assertThat(run("meet")).isEqualTo(state);
  }

  @Test
  void restartsOtherServicesOnceAfterMemoryRanOut() throws IOException {
    host.command("rc-status", "echo etcd k3s chronyd");
    host.command("rc-service", "echo $3 $4");
    host.command("dmesg", "echo '[5.0] Memory cgroup out of memory: Killed process 7 (dd)'");
    assertThat(run("")).isEmpty();

    host.command("dmesg", "echo '[9.0] Out of memory: Killed process 8 (chronyd)'");
    assertThat(run("")).isEqualTo("chronyd restart");
    assertThat(run("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1890000, 768", "921600, 450"})
  void reservesAtMostHalfOfTheMemoryFromTheNextStart(int kilobytes, int reserved)
      throws IOException {
    host.put("etc/init.d/k3s", "command_args='server --data-dir /ssd'\n");
    host.put("proc/meminfo", "MemTotal: %d kB\n".formatted(kilobytes));
    Path wanted = host.put("etc/etcd-bootstrap/k3s-memory", "768\n");
    Path dropIn = host.root.resolve("ssd/agent/etc/kubelet.conf.d/00-00-reserved-memory.conf");
    assertThat(run("meet")).isEqualTo("deferred the new amount of reserved memory");

    run("start");
    assertThat(dropIn)
        .content()
        .endsWith("KubeletConfiguration\nsystemReserved:\n  memory: %dMi\n".formatted(reserved));
    assertThat(run("check")).isEmpty();

    Files.delete(wanted);
    run("start");
    assertThat(dropIn).doesNotExist();
  }
}
