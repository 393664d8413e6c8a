package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the function on a folder that stands for a host, whose K3s started an hour ago. */
@Needs(Needs.BUSYBOX)
class K3sUnreadSettingsTest {
  @TempDir private Path root;

  private Path write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    return Files.writeString(root.resolve(file), text);
  }

  private void save(String file, int minutesAgo) throws IOException {
    Instant then = Instant.now().minus(Duration.ofMinutes(minutesAgo));
    Files.setLastModifiedTime(write("etc/rancher/k3s/" + file, ""), FileTime.from(then));
  }

  private List<String> unread() {
    String script =
        Program.script("lib/exit-functions").text()
            + Program.script("lib/k3s-unread-settings").text()
            + "k3s_unread_settings k3s";
    return Commands.ofUser(Map.of("PATH", "/usr/bin:/bin", "ROOT", root.toString()))
        .run(Duration.ofMinutes(1), "sh", "-c", script)
        .out()
        .lines()
        .toList();
  }

  @Test
  void namesTheOwnersFilesThatAreNewerThanTheProcess() throws IOException {
    save("config.yaml", 30);
    save("config.yaml.d/new.yml", 1);
    save("config.yaml.d/old.yaml", 90);
    save("config.yaml.d/future.yaml", -600);
    save("config.yaml.d/zz-address.yaml", 30);
    save("config.yaml.d/zz-toleration.yaml", 30);
    assertThat(unread()).as("K3s does not run").isEmpty();

    write("run/openrc/options/k3s/child_pid", "42");
    write("proc/uptime", "7200.00 1.00\n");
    write("proc/42/stat", "42 (k3s server) S" + " 0".repeat(18) + " 360000 0\n");

    assertThat(unread()).containsExactly("config.yaml", "config.yaml.d/new.yml");
  }
}
