package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the functions that tell the host's processes from those of pods, on a folder as /proc. */
@Needs(Needs.BUSYBOX)
class HostProcessesTest {
  private static final String HOST = "mnt:[1]";
  private static final String POD = "mnt:[2]";

  @TempDir private Path root;
  private Path commands;

  @BeforeEach
  void boot() throws Exception {
    commands = Applets.install(root).orElse(Path.of("/usr/bin"));
    process(1, "init", "S", HOST);
    write("etc/etcd/conf.yml", "data-dir: \"/ssd\"\nlisten-peer-urls: https://10.0.0.1:12380");
    write("ssd/member/wal/0.wal", "");
    write("sockets", "");
  }

  @Test
  void findsTheHostsProcessesAndThoseWhoseNamespaceIsUnknown() throws IOException {
    process(2, "keepalived", "S", HOST);
    process(3, "keepalived", "S", POD);
    process(4, "keepalived", "D", "");
    process(5, "keepalived", "Z", "");
    process(6, "keepalived-too", "S", HOST);

    assertThat(run("kill() { echo $3; }; signal_host_processes KILL keepalived").out())
        .isEqualTo("2\n4");
    assertThat(run("host_pids etcdctl").exit()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    HOST + ", etcd,       own/member/wal/0.wal, 9000,  true",
    "'',      etcd,       own/member/wal/0.wal, 9000,  true",
    HOST + ", openrc-run, own/member/wal/0.wal, 9000,  false",
    POD + ",  etcd,       own/member/wal/0.wal, 23790, false",
    POD + ",  etcd,       ssd/member/wal/0.wal, 9000,  true",
    POD + ",  etcd,       own/member/wal/0.wal, 2379,  true",
    POD + ",  etcd,       own/member/wal/0.wal, 12380, true"
  })
  void anEtcdInAPodCountsOnlyWithOurDataOrPorts(
      String namespace, String program, String openFile, int port, boolean counts)
      throws IOException {
    process(7, "etcd", "S", namespace);
    link("proc/7/exe", Path.of("/bin", program));
    link("proc/7/fd/8", write(openFile, ""));
    write("sockets", "tcp 0 0 0.0.0.0:%d 0.0.0.0:* LISTEN 7/etcd".formatted(port));

    assertThat(run("is_etcd_running").exit()).isEqualTo(counts ? 0 : 1);
  }

  @Test
  void noScriptSearchesProcessesByItself() throws IOException {
    try (Stream<Path> files =
        Stream.concat(Files.walk(Path.of("src/main/sh")), Files.walk(Path.of("../openrc")))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file).replaceAll("(?m)^\\s*#.*", ""))
            .as("%s has to use host_pids", file)
            .doesNotContainPattern(
                "(?<!-)\\b(pidof|pgrep|pkill|killall)\\b|\\*/(comm|exe|cmdline)\\b");
      }
    }
  }

  private void process(int pid, String name, String state, String namespace) throws IOException {
    write("proc/" + pid + "/comm", name);
    write("proc/" + pid + "/stat", "%d (%s) %s 1".formatted(pid, name, state));
    if (!namespace.isEmpty()) {
      link("proc/" + pid + "/ns/mnt", Path.of(namespace));
    }
  }

  private Path write(String file, String line) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    return Files.writeString(root.resolve(file), line + "\n");
  }

  private void link(String file, Path target) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.createSymbolicLink(root.resolve(file), target);
  }

  private Commands.Outcome run(String line) {
    String script =
        Program.script("lib/etcd-process").text() + "netstat() { cat $ROOT/sockets; }\n" + line;
    return Commands.ofUser(Map.of("ROOT", root.toString(), "PATH", commands.toString()))
        .run(Duration.ofMinutes(1), "sh", "-c", script);
  }
}
