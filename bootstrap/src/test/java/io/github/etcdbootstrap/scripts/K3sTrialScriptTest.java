package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script `k3s-trial` with a folder in place of the host's. */
@Needs(Needs.BUSYBOX)
class K3sTrialScriptTest {
  @TempDir private Path host;

  private int run(String action) {
    String script =
        Program.script("ssh/k3s-trial")
            .text()
            .replace("/etc/etcd-bootstrap", host.toString())
            // It would flush all disks of this machine.
            .replace("sync", "true");
    return Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"))
        .run(Duration.ofMinutes(1), "sh", "-c", script, "up", action, file().toString())
        .exit();
  }

  private Path file() {
    return host.resolve("service");
  }

  @Test
  void theLastGoodFileComesBackWithItsModeAfterAnyInterruption() throws IOException {
    assertThat(Files.writeString(file(), "good").toFile().setExecutable(true)).isTrue();
    assertThat(run("begin")).isZero();
    Files.delete(file());
    Files.writeString(file(), "bad");

    assertThat(run("begin")).isOne();
    assertThat(List.of(run("undo"), run("undo"), run("end"))).containsOnly(0);

    assertThat(file()).hasContent("good").isExecutable();
    assertThat(host.resolve("k3s-trial")).doesNotExist();
  }

  @Test
  void aFileThatWasNotThereIsDeleted() throws IOException {
    assertThat(run("begin")).isZero();
    Files.writeString(file(), "bad");

    assertThat(run("undo")).isZero();

    assertThat(file()).doesNotExist();
  }
}
