package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script that installs K3s, in a folder that stands for a host. */
class K3sScriptTest {
  private static final Path SCRIPT = Path.of("src/main/sh/ssh/k3s").toAbsolutePath();
  private static final String INSTALL = "echo x >@/etc/init.d/k3s; ";

  @TempDir private Path host;

  @BeforeEach
  void anEmptyHost() throws IOException {
    for (String folder : new String[] {"bin", "tmp", "var/log", "etc/init.d", "etc/rancher/k3s"}) {
      Files.createDirectories(host.resolve(folder));
    }
    Path k3s =
        Files.writeString(
            host.resolve("bin/k3s"),
            there("#!/bin/sh\ncase \"$*\" in *lease*) cat @/lease ;; *) cat @/nodes ;; esac\n"));
    assertThat(k3s.toFile().setExecutable(true)).isTrue();
  }

  private String there(String text) {
    return text.replace("@", host.toString());
  }

  private Commands.Outcome run(String line) throws IOException {
    String script =
        Files.readString(SCRIPT)
            .replaceAll("(?<=[ =\"])/(?=(var/log|etc|tmp)/)", there("@/"))
            .replaceAll("(?m)^PATH=", there("PATH=@/bin:"))
            .replace("sleep 5", "sleep 0.1");
    return Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"))
        .run(Duration.ofMinutes(1), "sh", "-c", script, "up", there(line));
  }

  private void nodeAt(String address) throws IOException {
    node(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip(), address);
  }

  private void node(String boot, String address) throws IOException {
    Files.writeString(host.resolve("etc/rancher/k3s/k3s.yaml"), "apiVersion: v1\n");
    Files.writeString(host.resolve("nodes"), "pi %s True v1.35 %s\n".formatted(boot, address));
    Files.writeString(host.resolve("lease"), "2999-01-01T00:00:00.000000Z\n");
  }

  @Test
  void waitsUntilTheNodeOfThisHostIsReady() throws IOException {
    nodeAt("192.0.2.1");
    Commands.Outcome ended =
        run(INSTALL + "(sleep 0.5; sed -i s/192.0.2.1/127.0.0.1/ @/nodes) >/dev/null 2>&1 &");
    assertThat(ended.exit()).as(ended.out()).isZero();
    assertThat(ended.out()).contains("waiting for its node to be ready (");
  }

  /** K3s still lists the node of a dead card as ready for a while. */
  @Test
  void waitsUntilThisMachineItselfHasReported() throws IOException {
    node("before", "127.0.0.1");
    Commands.Outcome ended =
        run(
            INSTALL
                + "(sleep 0.5; sed -i s/before/$(cat /proc/sys/kernel/random/boot_id)/ @/nodes)"
                + " >/dev/null 2>&1 &");
    assertThat(ended.exit()).as(ended.out()).isZero();
    assertThat(ended.out()).contains("waiting for its node to be ready (");
  }

  /** For a while K3s lists the node as it was before the restart. */
  @Test
  void waitsUntilTheNodeHasReportedSinceTheRestart() throws IOException {
    nodeAt("127.0.0.1");
    Files.writeString(host.resolve("lease"), "2026-01-01T00:00:00.000000Z\n");
    Commands.Outcome ended =
        run(INSTALL + "(sleep 0.5; sed -i s/2026/2999/ @/lease) >/dev/null 2>&1 &");
    assertThat(ended.exit()).as(ended.out()).isZero();
    assertThat(ended.out()).contains("waiting for its node to be ready (");
  }

  /** `curl -s | sh` succeeds even if nothing was downloaded. */
  @Test
  void reportsAMissingInstaller() throws IOException {
    nodeAt("127.0.0.1");
    Commands.Outcome ended = run("true");
    assertThat(ended.exit()).isEqualTo(1);
    assertThat(ended.out()).isEqualTo("https://get.k3s.io is not reached: nothing was installed");
    assertThat(run("echo '[ERROR]  Download failed'; exit 5").exit()).isEqualTo(1);
  }

  @Test
  void doesNotWaitForAK3sThatKeepsFailing() throws IOException {
    Files.writeString(host.resolve("var/log/k3s.log"), "level=fatal msg=\"earlier\"\n".repeat(9));
    Commands.Outcome ended =
        run(
            INSTALL
                + "for i in 1 2 3 4 5; do echo \"level=fatal msg=\\\"no $i\\\"\"; done"
                + " >>@/var/log/k3s.log");
    assertThat(ended.exit()).isEqualTo(3);
    assertThat(ended.out()).isEqualTo("no 5");
  }

  /** K3s itself would try again for ever. */
  @Test
  void reportsARejectedNodePasswordAtOnce() throws IOException {
    Commands.Outcome ended =
        run(
            INSTALL
                + "echo 'level=info msg=\"Node password rejected, duplicate\"' >@/var/log/k3s.log");
    assertThat(ended.exit()).isEqualTo(3);
    assertThat(ended.out()).isEqualTo("Node password rejected");
  }
}
