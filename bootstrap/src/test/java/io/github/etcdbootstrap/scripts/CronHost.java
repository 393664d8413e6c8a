package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Retention;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A member's host on which cron runs `etcd-snapshot`, with a fake etcdctl and clock. */
final class CronHost {
  static final int HOUR = 3600;
  static final String SNAPSHOTS = "var/lib/etcd-bootstrap/snapshots";
  private static final String BIRTH = "var/lib/etcd-bootstrap/seed/birth.yml";

  /**
   * A fake `stat`. The folder for copies is on another device once the file `mounted` exists, and
   * the file `modes` has the mode and owner of its files.
   */
  private static final String STAT =
      """
      case "$1 $2" in
        -L*) [ ! -e %1$s/mounted ] || exec echo 99 ;;
        '-c %%a %%U') exec cat %1$s/modes ;;
      esac
      exec %2$s/stat "$@"
      """;

  final Path root;
  private final Path bin;

  /** The folder of the real commands. */
  final Path commands;

  /** The current time. It starts at midnight, when the first member takes its snapshot. */
  long now = 1_800_000_000 / (12 * HOUR) * (12 * HOUR);

  /** The revision of the cluster's data. A test that writes data raises it. */
  long revision = 1;

  int every = 12 * HOUR;
  int after;
  Retention keep = Retention.ofNewest(2);
  String copyTo = "";

  /** The seconds for which the hourly run waits for its copy. */
  int copyWait = 30;

  CronHost(Path root) throws Exception {
    this.root = root;
    bin = Files.createDirectory(root.resolve("bin"));
    Files.createDirectory(root.resolve("run"));
    Optional<Path> busybox = Applets.install(root);
    commands = busybox.orElse(Path.of("/usr/bin"));
    command("date", "exec %s/date -d @$(cat %s/now) \"$@\"".formatted(commands, root));
    command("etcdctl", etcdctl());
    command("mount", "exit 1");
    command("stat", STAT.formatted(root, commands));
    put("modes", "600 root\n");
    put("etc/profile.d/etcd.sh", "export ETCDCTL_API=3\n");
    put("var/lib/etcd/member/snap/db", "the database");
    put("var/log/etcd-bootstrap.log", "");
    put("data", "the data");
    put("keys", "");
    setBirth("x", "2026-01-01T00:00:00Z");
  }

  /**
   * Returns a fake etcdctl, which answers unless there is a file `no-quorum`, and appends the
   * checksum to a snapshot.
   */
  String etcdctl() {
    return """
    cd %s || exit
    [ "$ETCDCTL_ENDPOINTS" = https://192.168.7.11:2379 ] || exit 9
    case "$*" in
      'get --keys-only -w fields '*)
        [ ! -e no-quorum ] || exit
        printf '"ClusterID" : 1\n"Revision" : %%s\n"RaftTerm" : 2\n' "$(cat revision)"
        ;;
      'get --prefix --keys-only /bootstrap/') cat keys ;;
      snapshot*)
        [ "$ETCDCTL_COMMAND_TIMEOUT $*" = "50m snapshot save $3" ] || exit 9
        [ ! -e "$3" ] || exit 9
        cat data >"$3"
        sha256sum <data | cut -c 1-64 | sed 's/../\\\\x&/g' | xargs -0 printf | head -c 32 >>"$3"
        touch -d "@$(cat now)" "$3"
        ;;
      *) exit 9 ;;
    esac
    """
        .formatted(root);
  }

  /** Lets the host belong to another cluster. */
  void setBirth(String token, String when) throws Exception {
    put(BIRTH, "token: \"%s\"\nwhen: \"%s\"\n".formatted(token, when));
  }

  /** Runs the script, and returns its exit status. Its output is in the file `out`. */
  int run(String... arguments) throws Exception {
    Process process = start("out", arguments);
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  Process start(String out, String... arguments) throws Exception {
    put("now", now + "\n");
    put("revision", revision + "\n");
    String script =
        Program.script("cron/etcd-snapshot")
            .text()
            .replace("@EVERY@", "" + every)
            .replace("@AFTER@", "" + after)
            .replace("@KEEP@", keep.toString())
            .replace("@COPY_TO@", copyTo)
            .replace("@MEMBER@", "x-k3s-m-1")
            .replace("@DATA_DIR@", "/var/lib/etcd")
            .replace("@ENDPOINT@", "https://192.168.7.11:2379");
    put("script", script);
    Path shell = commands.resolve("sh");
    ProcessBuilder builder =
        new ProcessBuilder(shell.toString(), root.resolve("script").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", bin + ":" + commands);
    builder.environment().put("ETCD_SNAPSHOT_ROOT", root.toString());
    builder.environment().put("ETCD_SNAPSHOT_COPY_WAIT", Integer.toString(copyWait));
    return builder.redirectErrorStream(true).redirectOutput(root.resolve(out).toFile()).start();
  }

  List<String> snapshots() throws Exception {
    return names(SNAPSHOTS).stream().filter(name -> name.matches("scheduled-.*\\.db")).toList();
  }

  List<String> names(String folder) throws Exception {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  /** Replaces a command until the returned file is deleted. */
  Path command(String name, String text) throws Exception {
    return Executables.write(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
  }

  void mount(String folder) throws Exception {
    copyTo = Files.createDirectories(root.resolve(folder)).toString();
    put("mounted", "");
  }

  /** Replaces the file in one step, because a running script may be reading it. */
  void put(String path, String text) throws Exception {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Path written = Files.writeString(root.resolve("written"), text);
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
  }

  void putSnapshot(String path, String data) throws Exception {
    put(path, data);
    Files.write(
        root.resolve(path),
        HexFormat.of().parseHex(Content.of(data).sum().hex()),
        StandardOpenOption.APPEND);
  }

  String text(String path) throws Exception {
    return Files.readString(root.resolve(path));
  }
}
