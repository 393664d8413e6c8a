package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The laptop as the manual has it for a UPS: the user `me` owns the seed in ~/pis, the program in
 * ~/.local and the ssh key. That user exists only in the mount namespace of each command.
 */
public final class UpsMachine {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String INSTALL =
      """
      cd "$1"
      install -D "$3/packaging/etcd-bootstrap" me/.local/bin/etcd-bootstrap
      install -D -t me/.local/lib/etcd-bootstrap "$3/bootstrap/target/etcd-bootstrap.jar"
      install -D -m 600 "${2%.pub}" me/.ssh/id_ed25519
      echo 'StrictHostKeyChecking accept-new' >me/.ssh/config
      ln -s .. me/pis
      { cat /etc/passwd; echo 'me:*:4242:4242::/home/me:/bin/sh'; } >passwd
      chown -R 4242:4242 .
      """;

  private static final String AS_DAEMON =
      """
      mount --bind "$1/passwd" /etc/passwd
      mount --bind "$1" /home
      exec env -i -C / PATH=/usr/sbin:/usr/bin sh -c "$2" </dev/null
      """;

  private final Laptop laptop;
  private final String home;

  public UpsMachine(Laptop laptop) {
    this.laptop = laptop;
    this.home = laptop.seed("").getParent().toString();
    String project = Path.of("..").toAbsolutePath().toString();
    LocalCommand.run(
            Map.of(),
            TIMEOUT,
            List.of("sh", "-ec", INSTALL, "sh", home, laptop.key().toString(), project))
        .expect(0);
  }

  /**
   * Runs the manual's SHUTDOWNCMD as upsmon does, up to the command that would halt this machine.
   */
  public Result batteryRunsLow() {
    Matcher line =
        Pattern.compile("SHUTDOWNCMD \"(su [^;\"]*');")
            .matcher(Laptop.text(Path.of("../docs/restarts.md")));
    assertThat(line.find()).as("the manual has a line for upsmon.conf").isTrue();
    return asRoot(line.group(1));
  }

  /** Runs the program as the owner. */
  public Result run(String arguments) {
    return asRoot("su - me -c 'cd pis && ~/.local/bin/etcd-bootstrap %s'".formatted(arguments));
  }

  public Result asRoot(String line) {
    return laptop.hosts.fromOutside(
        TIMEOUT, "unshare", "--mount", "sh", "-ec", AS_DAEMON, "sh", home, line);
  }
}
