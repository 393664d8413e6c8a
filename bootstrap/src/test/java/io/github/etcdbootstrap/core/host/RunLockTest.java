package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class RunLockTest {
  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    host.folder("run");
  }

  /** Takes the lock in another process, and keeps it until that process is ended. */
  static final class Other {
    public static void main(String[] root) throws IOException {
      RunLock lock = RunLock.acquire(new HostRoot(Path.of(root[0])));
      System.out.println("locked");
      System.in.read();
      lock.close();
    }
  }

  @Test
  void refusesASecondRun() throws Exception {
    Process other =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-Xshare:auto",
                "-cp",
                System.getProperty("java.class.path"),
                Other.class.getName(),
                top.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertThat(other.inputReader().readLine()).isEqualTo("locked");
      assertThatThrownBy(() -> RunLock.acquire(host.root))
          .isInstanceOf(HostFailure.class)
          .hasMessage(Phrases.ETCD_BOOTSTRAP_IS_ALREADY_RUNNING + " (process " + other.pid() + ")");
    } finally {
      other.destroyForcibly().waitFor();
    }
    RunLock.acquire(host.root).close();
  }

  @Test
  void canBeTakenAgainAfterItsRelease() {
    RunLock.acquire(host.root).close();
    try (RunLock lock = RunLock.acquire(host.root)) {
      assertThat(lock).isNotNull();
      assertThat(host.text("run/etcd-bootstrap/lock").strip())
          .isEqualTo(Long.toString(ProcessHandle.current().pid()));
      assertThat(host.mode("run/etcd-bootstrap")).isEqualTo("rwxr-xr-x");
      assertThat(host.mode("run/etcd-bootstrap/lock")).isEqualTo("rw-------");
    }
  }
}
