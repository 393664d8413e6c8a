package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A folder that stands for a host, in which a script of `up` runs with busybox and fake commands.
 */
final class ScriptHost {
  final Path root;
  private final Path bin;
  private final Path commands;

  ScriptHost(Path folder) throws Exception {
    root = Files.createDirectory(folder.resolve("root"));
    bin = Files.createDirectory(folder.resolve("bin"));
    commands = Applets.install(folder).orElse(Path.of("/usr/bin"));
  }

  void command(String name, String text) throws IOException {
    Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  Path put(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** Runs a script that has to succeed, and returns its output. */
  String run(HostScript script, String... arguments) {
    return run(script.line(List.of(arguments)));
  }

  /** Runs shell lines that have to succeed, and returns their output. */
  String run(String lines) {
    String at = root.toString();
    Commands.Outcome ended =
        new Commands(
                bin + ":" + commands,
                Map.of(
                    "SETTINGS_ROOT",
                    at,
                    "VITALS_ROOT",
                    at,
                    "K3S_NEEDS_ROOT",
                    at,
                    "ETCD_QUEUE_ROOT",
                    at,
                    "REASON_ROOT",
                    at))
            .run(Duration.ofMinutes(1), "sh", "-c", lines);
    assertThat(ended.exit()).as(ended.toString()).isZero();
    return ended.out();
  }
}
