package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged JAR with Java and etcd for a Pi's processor, which is emulated. */
@Tag("input")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers("test-fixtures/arm64")
class Aarch64JarTest {
  private static final String SCRIPT =
      Path.of("..", "test-fixtures", "arm64").toAbsolutePath().normalize().toString();
  private static final Duration FIRST = Duration.ofMinutes(12);
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final int THIS_MACHINE_CANNOT = 3;
  private static final int WOULD_CHANGE = 3;
  private static final String HOST_A = "hostname a && ip addr add 192.168.7.11/24 dev lo && ";

  @TempDir static Path folder;

  private Path tarball;

  @BeforeAll
  void prepare() throws IOException {
    tarball = Path.of(TestSeed.releaseFor("arm64", "3.5.2"));
    copy(tarball);
    copy(Path.of("target", "etcd-bootstrap.jar"));
    copy(Path.of("..", "packaging", "etcd-bootstrap"));
    Result result = inside(FIRST, "true");
    if (result.exit() == THIS_MACHINE_CANNOT) {
      TestHosts.notHere(Aarch64JarTest.class, result.err().strip());
    }
    result.expect(0);
    assertThat(inside(LIMIT, "uname -m && java -version 2>&1").expect(0).out())
        .startsWith("aarch64\n")
        .contains("openjdk version \"17.");
  }

  @Test
  void printsItsVersion() {
    assertThat(program("--version").expect(0).out()).startsWith("etcd-bootstrap ");
  }

  @Test
  void createsASeedAndPlansWithIt() throws IOException {
    program("seed init --cluster arm --member a=192.168.7.11 --member b=192.168.7.12").expect(0);
    assertThat(program("certs check --seed seed").expect(0).out()).contains("b-server.pem");

    Files.copy(tarball, folder.resolve("seed").resolve(tarball.getFileName()));
    Result plan = inside(LIMIT, HOST_A + launcher("plan --seed seed"));

    assertThat(plan.expect(WOULD_CHANGE).out())
        .contains(
            Phrases.INSTALL_ETCD + " 3.5.2 for arm64",
            "write /etc/etcd/a-server-key.pem",
            Phrases.START_ETCD);
  }

  /** The lab plans, applies, and asks a real etcd for arm64 over TLS. */
  @Test
  @Tag("variants")
  void runsARealMember() {
    String out =
        program("lab --verbose --members 1 --for 1 --dir /tmp/lab --etcd " + tarball.getFileName())
            .expect(0)
            .out();

    assertThat(out)
        .contains("lab-1: " + Phrases.INSTALL_ETCD + " 3.5.2 for arm64")
        .doesNotContain("lab-1: refused")
        .containsPattern("\\| lab-1 \\| leader \\| 127\\S+ \\| 3\\.5\\.2 ");
  }

  private static void copy(Path file) throws IOException {
    Files.copy(file, folder.resolve(file.getFileName()));
  }

  private static Result program(String words) {
    return inside(LIMIT, launcher(words));
  }

  private static String launcher(String words) {
    // The JDK's helper that starts other programs does not run under this emulation.
    return "JDK_JAVA_OPTIONS=-Djdk.lang.Process.launchMechanism=VFORK"
        + " ETCD_BOOTSTRAP_JAR=/mnt/etcd-bootstrap.jar sh /mnt/etcd-bootstrap "
        + words;
  }

  private static Result inside(Duration limit, String line) {
    return LocalCommand.run(Map.of(), limit, List.of(SCRIPT, folder.toString(), "sh", "-c", line));
  }
}
