package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class ProgramsTest {
  @TempDir Path top;
  Process process;

  private final Host live = LiveHost.live(ChecksumCacheMode.READ);

  @AfterEach
  void end() throws Exception {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  /** The file on the disk may have been damaged or replaced since the process started. */
  @Test
  void returnsTheChecksumOfTheRunningProgramEvenIfItsFileChanged() throws Exception {
    Path program = Files.copy(Path.of("/bin/sleep").toRealPath(), top.resolve("etcd"));
    Sha256 sum = Sha256.of(Files.readAllBytes(program));
    assertThat(program.toFile().setExecutable(true)).isTrue();
    process = new ProcessBuilder(program.toString(), "300").start();
    awaitName("etcd");
    Files.delete(program);
    Files.writeString(program, "another");

    assertThat(live.program(process.pid()))
        .contains(new Host.Program(sum, System.getProperty("user.name")));
  }

  @Test
  void returnsNothingForAScript() throws Exception {
    Path script = Files.writeString(top.resolve("etcd-run"), "#!/bin/sh\nsleep 300 & wait\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    process = new ProcessBuilder(script.toString()).start();
    awaitName("etcd-run");

    assertThat(live.program(process.pid())).isEmpty();
    process.descendants().forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void returnsNothingForAnUnknownPid() {
    assertThat(live.program(4_194_305)).isEmpty();
  }

  private void awaitName(String name) throws Exception {
    Processes processes = new Processes(Path.of("/proc"));
    while (processes.find(process.pid()).filter(p -> p.program().equals(name)).isEmpty()) {
      assertThat(process.isAlive()).isTrue();
      Thread.sleep(5);
    }
  }
}
