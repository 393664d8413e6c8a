package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scripts that look at K3s, in a folder that stands for a host. */
@Needs(Needs.LINUX)
class HostScriptsTest {
  private static final String CONFIG = "etc/rancher/k3s/config.yaml";
  private static final String SERVER = "etc/init.d/k3s";
  private static final String AGENT = "etc/init.d/k3s-agent";

  @TempDir private Path root;

  /** Each case sets the data folder to `/mnt/k3s`; `@` stands for the root of the host. */
  static Stream<Map<String, String>> settings() {
    return Stream.of(
        Map.of(CONFIG, "data-dir: @/mnt/k3s"),
        Map.of(CONFIG, "---\n  data-dir:\t&ssd @/mnt/k3s"),
        Map.of(CONFIG, "{\n\t\"data-dir\": \"@/mnt/k3s\",\n\t\"debug\": true\n}"),
        Map.of(CONFIG, "# data-dir: @/mnt/old\ndata-dir: '@/mnt/k3s/' # faster\n"),
        Map.of(CONFIG, "\uFEFFdata-dir: \"@/mnt/k3s\"\r\ndebug: true\r\n"),
        Map.of(
            CONFIG,
            "data-dir: @/mnt/old",
            CONFIG + ".d/a.yaml",
            "data-dir: @/mnt/older",
            CONFIG + ".d/b.yml",
            "data-dir: @/mnt/k3s"),
        Map.of(SERVER, service("server", "--data-dir", "@/mnt/k3s")),
        Map.of(SERVER, service("server", "--data-dir=@/mnt/k3s"), CONFIG, "data-dir: @/mnt/old"),
        Map.of(SERVER, service("server", "-d", "@/mnt/old", "-d", "@/mnt/k3s", "--debug")),
        Map.of(AGENT, service("agent", "--data-dir", "@/mnt/k3s")),
        Map.of("etc/rancher/k3s/k3s.env", "K3S_DATA_DIR='@/mnt/k3s'\n"),
        Map.of(
            "etc/rancher/k3s/k3s.env", "K3S_DATA_DIR=@/mnt/old\n", CONFIG, "data-dir: @/mnt/k3s"),
        Map.of("etc/conf.d/k3s", "export K3S_DATA_DIR=@/mnt/k3s\n"),
        Map.of(
            SERVER,
            "command_args=\"${K3S_EXEC} ${K3S_OPTS} >>/dev/null 2>&1\"\n",
            "etc/conf.d/k3s",
            "K3S_EXEC=\"server\"\nK3S_OPTS=\"--data-dir @/mnt/k3s\"\n"));
  }

  /** Returns a service as K3s' installer writes it. */
  private static String service(String role, String... arguments) {
    String more = Stream.of(arguments).map("\t'%s' \\\n"::formatted).collect(Collectors.joining());
    return "command_args=\"%s \\\n%s    >>/dev/null 2>&1\"\n".formatted(role, more);
  }

  @ParameterizedTest
  @MethodSource("settings")
  void allReadersFindTheSameDataFolder(Map<String, String> files) throws IOException {
    FakeHost host = new FakeHost("x-k3s-m-1", new IpAddress("192.168.7.11"));
    for (Map.Entry<String, String> file : files.entrySet()) {
      write(file.getKey(), file.getValue().replace("@", root.toString()));
      HostPath path = HostPath.of("/" + file.getKey());
      host.files.put(
          path, FileState.file(Content.of(file.getValue().replace("@", "")), Ownership.root(0600)));
    }
    String service = files.containsKey(AGENT) ? "k3s-agent" : "k3s";
    write("run/openrc/started/" + service, "");
    write("mnt/k3s/server/tls/client-admin.crt", "certificate\n");
    write("mnt/k3s/agent/client-kubelet.crt", "certificate\n");
    write("mnt/k3s/storage/pvc-1_home_photos/a.jpg", "photo");

    assertThat(run(HostScript.K3S_FOLDER).out()).isEqualTo(root + "/mnt/k3s");
    assertThat(run(HostScript.LOOK).out())
        .contains("k3s-service %s %s/mnt/k3s\n".formatted(service, root));
    assertThat(run(HostScript.REMOVE, "volumes").out()).matches("volume \\d+ pvc-1_home_photos");
    if (!files.containsKey(AGENT)) {
      assertThat(new ServerSettings(host).dataDir()).hasToString("/mnt/k3s/server");
    }
  }

  @Test
  void usesTheDefaultWithoutK3s() throws IOException {
    assertThat(run(HostScript.K3S_FOLDER).out()).isEqualTo(root + "/var/lib/rancher/k3s");
  }

  @Test
  void removeGivesTheDataFolderToTheUninstaller() throws IOException {
    write(AGENT, service("agent", "-d", root + "/mnt/k3s"));
    write("etc/etcd-bootstrap/seed/birth.yml", "");
    write(
        "usr/local/bin/k3s-agent-uninstall.sh",
        "#!/bin/sh\necho $K3S_DATA_DIR >%s/removed; rm %s/%s\n".formatted(root, root, AGENT));

    assertThat(run(HostScript.REMOVE, "all").exit()).isZero();
    assertThat(root.resolve("removed")).hasContent(root + "/mnt/k3s");
    assertThat(root.resolve("etc/etcd-bootstrap")).doesNotExist();
  }

  @Test
  void removeKeepsTheDataOfAMemberIfTheClusterCannotBeAsked() throws IOException {
    write("var/lib/etcd/member/wal/0.wal", "");
    assertThat(run(HostScript.REMOVE, "all").err()).contains("the cluster cannot be asked");
    assertThat(root.resolve("var/lib/etcd/member/wal/0.wal")).exists();
  }

  /** etcd started at tick 500. A process that has just ended has no start. */
  @ParameterizedTest
  @CsvSource({"499, true", "501, false", ", false"})
  void findsK3sOlderThanEtcdOnlyIfItStillRuns(String start, boolean isOlder) throws IOException {
    String stat = "1 (name) " + "0 ".repeat(19) + "%s 0\n";
    write("run/etcd-bootstrap/first/running.yml", "# process 7\n");
    write("proc/7/comm", "etcd\n");
    write("proc/7/stat", stat.formatted(500));
    write("proc/8/comm", "k3s-server\n");
    if (start != null) {
      write("proc/8/stat", stat.formatted(start));
    }

    String report = run(HostScript.LIST_TRUSTED_CAS).out();

    assertThat(report.contains("k3s runs")).isEqualTo(start != null);
    assertThat(report.contains("k3s-older 8")).isEqualTo(isOlder);
  }

  @ParameterizedTest
  @CsvSource({"host, true", "pod, false"})
  void takesNoEtcdOfAPodForTheHosts(String namespace, boolean counts) throws IOException {
    write("proc/8/comm", "etcd\n");
    write("proc/8/stat", "8 (etcd) S 1\n");
    link("proc/1/ns/mnt", "host");
    link("proc/1/fd/0", "pipe:[1]");
    link("proc/8/ns/mnt", namespace);
    link("proc/8/fd/9", "/data/server/db/etcd/member/wal/0.wal");

    String report = run(HostScript.LOOK).out();

    assertThat(report.contains("etcd runs")).isEqualTo(counts);
    assertThat(report.contains("k3s-etcd /data/server/db/etcd\n")).isEqualTo(counts);
    assertThat(run(HostScript.REMOVE, "all").err().contains("etcd does not stop"))
        .isEqualTo(counts);
  }

  private void link(String name, String target) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.createSymbolicLink(root.resolve(name), Path.of(target));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    assertThat(Files.writeString(root.resolve(name), text).toFile().setExecutable(true)).isTrue();
  }

  /**
   * Runs a script with all its paths below the root, and without the programs that reach further.
   */
  private Commands.Outcome run(HostScript script, String... arguments) throws IOException {
    for (String program :
        List.of("apk", "delgroup", "deluser", "ip", "netstat", "rc-service", "sync", "wget")) {
      write("stubs/" + program, "#!/bin/sh\n");
    }
    String line =
        script
            .line(List.of(arguments))
            .replaceAll("(?m)PATH=/.*$", "")
            .replaceAll("(?<=[ =\"]|:-})/(?=(etc|lib|proc|run|sbin|sys|usr|var)[/\"])", root + "/");
    return new Commands(root + "/stubs:/usr/bin:/bin").run(Duration.ofMinutes(1), "sh", "-c", line);
  }
}
