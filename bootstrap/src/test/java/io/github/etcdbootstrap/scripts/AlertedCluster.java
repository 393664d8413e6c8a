package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three members on which cron runs `etcd-alert`. They share one fake etcd, and send their messages
 * to a server on this machine.
 */
public final class AlertedCluster implements AutoCloseable {
  static final int QUARTER = 900;
  static final int DAY = 24 * 3600;
  static final String JAR = "usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar";
  static final String SECRET = "tk-7f3a9";

  private final Path root;
  final AlertSender sender;
  final MessageServer server = new MessageServer();

  /** The hour from which the daily `verify` runs; 24 for never, empty for the script's own. */
  String hourToVerify = "24";

  /** The seconds that a look may take. */
  int timeout = 50;

  /** The current time, which starts at noon. */
  long now = 1_800_000_000 / DAY * DAY + DAY / 2;

  public AlertedCluster(Path root) throws Exception {
    this.root = root;
    Files.createDirectories(root.resolve("keys"));
    Files.createDirectories(root.resolve("up"));
    warnOfDisk("");
    sender = new AlertSender(root);
    sender.command(
        "date", "exec %s/date -d @$(cat %s/now) \"$@\"".formatted(sender.commands, root));
    sender.command("sleep", "");
    sender.command("dmesg", "");
    sender.command("df", "echo title; echo card 30000000 0 20000000 33% /");
    sender.command("etcdctl", etcdctl());
    // On a busy machine, a program that yields to all others would not end in time.
    sender.command("nice", "shift 2\nLOWEST=yes exec \"$@\"");
    sender.command("etcd-bootstrap", "cd \"$ETCD_ALERT_ROOT\"; [ ! -e $1 ] || . ./$1");
    for (int member = 1; member <= 3; member++) {
      put(member, "etc/profile.d/etcd.sh", "");
      put(member, JAR, "");
      put(member, "etc/runlevels/default/etcd", "");
      put(member, "var/log/etcd-bootstrap.log", "");
      put(member, "proc/mounts", "/dev/mmcblk0p2 / ext4 rw,relatime 0 0\n");
      Files.createDirectories(of(member).resolve("run"));
      setUp(member, true);
    }
  }

  /** Returns a fake etcdctl, which reads the state of the cluster from files. */
  private String etcdctl() {
    return """
    cd %s || exit
    case "$1" in
      endpoint)
        for member in up/*; do
          [ ! -e "$member" ] ||
            echo "https://192.168.7.1${member#up/}:2379, 8e9e05, 3.5.2, 20 kB, false, false, 2, 9, 9, $(cat alarm "$member")"
        done
        ;;
      get)
        [ "$(ls up | wc -l)" -gt 1 ] || exit
        show() { [ ! -s "$2" ] || { echo "/etcd-bootstrap/$1" && cat "$2"; }; }
        for key in keys/*; do show "alert/${key##*/}" "$key"; done
        show disk/x-k3s-m-2 disks
        printf '/etcd-bootstrap/lock\\nholder: x-k3s-m-1\\n'
        ;;
      *) [ "$(ls up | wc -l)" -gt 1 ] && [ ! -s alarm ] || exit ;;
    esac
    case "$1" in
      put | del) touch written ;;
    esac
    case "$1" in
      put) printf '%%s\\n' "$3" >"keys/${2##*/}" ;;
      del) rm -f "keys/${2##*/}" ;;
    esac
    """
        .formatted(root);
  }

  /** Sets the lines that `status --unattended` prints on a member. */
  void finds(int member, String... lines) throws Exception {
    put(member, "status", "echo " + Shell.quote(String.join("\n", lines)) + "\n");
  }

  /** Returns the messages for these lines of `status --unattended` on the first member. */
  public List<String> messagesFor(List<String> lines) throws Exception {
    setAddress(server.url("/topic"));
    put(1, "run/etcd-bootstrap/alert/day", "");
    finds(1, lines.toArray(String[]::new));
    runAll(1);
    return messages();
  }

  /** Sets the warning that the script `etcd-disk` of the second member has saved in the cluster. */
  void warnOfDisk(String warning) throws Exception {
    Files.writeString(root.resolve("disks"), warning);
  }

  /** Writes the address for messages to the seed of each member. */
  void setAddress(String to) throws Exception {
    for (int member = 1; member <= 3; member++) {
      sender.install(of(member), to);
    }
  }

  Path of(int member) {
    return root.resolve("host-" + member);
  }

  void setUp(int member, boolean up) throws Exception {
    Path sign = root.resolve("up/" + member);
    Files.deleteIfExists(sign);
    if (up) {
      Files.writeString(sign, "");
    }
  }

  /** Cuts a member off from the others, while its clients still reach it. */
  void cutOff(int member) throws Exception {
    Files.writeString(root.resolve("up/" + member), "etcdserver: no leader");
  }

  void alarm(String alarm) throws Exception {
    Files.writeString(root.resolve("alarm"), alarm);
  }

  /** Deletes everything in /run, as a boot does. */
  void reboot(int... members) throws Exception {
    for (int member : members) {
      Path run = of(member).resolve("run");
      try (Stream<Path> files = Files.walk(run)) {
        for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
      Files.createDirectory(run);
    }
  }

  /** Runs the script on these members, 15 minutes after the last time. */
  void runAll(int... members) throws Exception {
    now += QUARTER;
    for (int member : members) {
      run(member);
    }
  }

  /** Runs the script on one member, and returns its output. */
  String run(int member, String... arguments) throws Exception {
    Files.writeString(root.resolve("now"), now + "\n");
    if (!Files.exists(root.resolve("alarm"))) {
      alarm("");
    }
    String members =
        IntStream.rangeClosed(1, 3)
            .mapToObj(m -> "x-k3s-m-%d=https://192.168.7.1%d:2379".formatted(m, m))
            .collect(Collectors.joining(" "));
    String script =
        Program.serviceFiles()
            .alert()
            .text()
            .replace("@CLUSTER@", "k3s")
            .replace("@MEMBER@", "x-k3s-m-" + member)
            .replace("@MEMBERS@", members)
            .replace("@DATA_DIR@", "/");
    put(member, "script", script);
    ProcessBuilder builder =
        new ProcessBuilder(sender.commands.resolve("sh").toString(), of(member) + "/script");
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", sender.path());
    builder.environment().put("ETCD_ALERT_ROOT", of(member).toString());
    builder.environment().put("ETCD_ALERT_TIMEOUT", Integer.toString(timeout));
    builder.environment().put("ETCD_ALERT_HOUR", hourToVerify);
    Path out = of(member).resolve("out");
    Process process = builder.redirectErrorStream(true).redirectOutput(out.toFile()).start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return Files.readString(out);
  }

  /** Returns the messages since the last call, without their sender and time. */
  List<String> messages() {
    List<String> messages =
        server.requests.stream()
            .map(message -> message.replaceFirst("^.*\n", "").replaceAll("\n\\(x-k3s.*\\)", ""))
            .map(String::strip)
            .toList();
    server.requests.clear();
    return messages;
  }

  void put(int member, String path, String text) throws Exception {
    Path file = of(member).resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  String text(int member, String path) throws Exception {
    return Files.readString(of(member).resolve(path));
  }

  @Override
  public void close() {
    server.close();
  }
}
