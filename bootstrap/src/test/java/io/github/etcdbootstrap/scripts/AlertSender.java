package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Installs the script `send-alert` on fake hosts, with the commands that it needs. */
final class AlertSender {
  private static final String SCRIPT = "usr/local/lib/etcd-bootstrap/send-alert";
  private static final String ADDRESS = "var/lib/etcd-bootstrap/seed/alert";

  private final Path bin;

  /** The folder of the real commands. */
  final Path commands;

  private final boolean hasBusybox;

  AlertSender(Path root) throws Exception {
    bin = Files.createDirectories(root.resolve("bin"));
    Optional<Path> busybox = Applets.install(root);
    commands = busybox.orElse(Path.of("/usr/bin"));
    hasBusybox = busybox.isPresent();
    connectTo("$3", "$4");
  }

  /** Redirects connections to any address to this server. */
  void connectTo(MessageServer server) throws Exception {
    connectTo("127.0.0.1", Integer.toString(server.port()));
  }

  private void connectTo(String host, String port) throws Exception {
    // Debian's nc runs no program.
    String connect =
        hasBusybox
            ? commands + "/nc -w 10 \"$host\" \"$port\" \"$@\""
            : "bash -c 'exec <>\"/dev/tcp/$0/$1\" >&0; shift 2; exec \"$@\"' \"$host\" \"$port\""
                + " \"$@\"";
    command("nc", "host=%s port=%s; shift 4; exec %s".formatted(host, port, connect));
  }

  /** Installs the script on a host whose seed has this address, and returns its path. */
  Path install(Path host, String address) throws Exception {
    Path script = host.resolve(SCRIPT);
    Files.createDirectories(script.getParent());
    Files.createDirectories(host.resolve("var/log"));
    Files.writeString(
        script,
        Files.readString(Path.of("src/main/sh/cron/send-alert"))
            .replace("#!/bin/sh", "#!" + commands.resolve("sh"))
            .replace("@CLUSTER@", "k3s"));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Path seed = host.resolve(ADDRESS);
    Files.createDirectories(seed.getParent());
    Files.writeString(seed, address + "\n");
    return script;
  }

  String path() {
    return bin + ":" + commands;
  }

  /** Puts a command before the real one. */
  void command(String name, String text) throws Exception {
    Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
