package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.model.ModelObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script that installs K3s, in a folder that stands for a host. */
@Needs(Needs.LINUX)
@Tag(TestClasses.SLOW)
class K3sScriptTest {
  private static final Commands COMMANDS = Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"));
  private static final String INSTALL = "echo x >@/etc/init.d/k3s; ";
  private static final String LOGS_WAITING =
      """
      { echo "time=$(now) level=info msg=\\"Waiting to retrieve: bad yaml\\""
        echo "time=$(now) level=error msg=\\"503 to 127.0.0.1:$(now)\\""; } >>@/var/log/k3s.log
      """;
  private static final String RUNS = "while [ -e @/bin/k3s ]; do sleep 0.1; done";

  @TempDir private Path host;

  @BeforeEach
  void anEmptyHost() throws IOException {
    for (String folder : new String[] {"bin", "tmp", "var/log", "etc/init.d", "etc/rancher/k3s"}) {
      Files.createDirectories(host.resolve(folder));
    }
    Files.createDirectories(host.resolve("run/openrc/options/k3s"));
    Files.createDirectories(host.resolve("run/openrc/started/k3s"));
    Files.writeString(host.resolve("uptime"), "100\n");
    Path k3s =
        Files.writeString(
            host.resolve("bin/k3s"),
            there(
                "#!/bin/sh\ncase \"$*\" in *lease*) cat @/lease ;; *--raw*) cat @/config ;; *) cat @/nodes ;; esac\n"));
    assertThat(k3s.toFile().setExecutable(true)).isTrue();
  }

  /** The supervisor holds a lock until it exits. It must not write while the folder is deleted. */
  @AfterEach
  void stopTheSupervisor() throws IOException {
    Files.delete(host.resolve("bin/k3s"));
    Commands.Outcome waited = COMMANDS.run(Duration.ofMinutes(1), "flock", host.toString(), "true");
    assertThat(waited.exit()).isZero();
  }

  private String there(String text) {
    return text.replace("@", host.toString());
  }

  private Commands.Outcome run(String line) {
    // A tenth of a second counts as four seconds.
    return run(line.isEmpty() ? "await" : "install", line, "sleep 0.1; " + passing(4));
  }

  private static String passing(int seconds) {
    return "echo $(($(cat @/uptime) + %d)) >@/uptime".formatted(seconds);
  }

  /** Runs the script with a line in place of each of its pauses. */
  private Commands.Outcome run(String action, String line, String pause) {
    return run(action, line, pause, "");
  }

  private Commands.Outcome run(String action, String line, String pause, String agentsFolder) {
    String script =
        Program.script("ssh/k3s")
            .text()
            .replaceAll("(\\$ROOT|(?<=[ =\"}]))/(?=(var/log|etc|tmp|run)/)", there("@/"))
            .replaceAll("(?m)^PATH=", there("PATH=@/bin:"))
            .replace("sleep 4", there(pause))
            .replace("/proc/uptime", there("@/uptime"));
    return COMMANDS.run(
        Duration.ofMinutes(1),
        "sh",
        "-c",
        script,
        "up",
        action,
        there(line),
        "",
        "k3s",
        there(agentsFolder));
  }

  /** Returns a line that starts K3s again whenever it ends, as OpenRC does, until the test ends. */
  private static String supervising(String k3s) {
    return ("(flock 8; for start in $(seq 100); do [ -e @/bin/k3s ] || exit;"
            + " sh -c 'echo $$ >@/run/openrc/options/k3s/child_pid; %s' k3s $start >>@/var/log/k3s.log;"
            + " sleep 0.3; done) 8<@ >/dev/null 2>&1 &")
        .formatted(k3s);
  }

  private static String lastLine(Commands.Outcome ended) {
    return ended.out().lines().reduce("", (earlier, later) -> later);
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

  /** OpenRC calls such a service unsupervised, and `start` does nothing for it. */
  @Test
  void restartsAServiceWhoseSupervisorHasDied() throws IOException {
    nodeAt("192.0.2.1");
    String service =
        """
        #!/bin/sh
        [ "$2" = restart ] || exit 64
        sed -i s/192.0.2.1/127.0.0.1/ @/nodes
        """;
    Path program = Files.writeString(host.resolve("bin/rc-service"), there(service));
    assertThat(program.toFile().setExecutable(true)).isTrue();

    Commands.Outcome ended = run("");

    assertThat(ended.exit()).as(ended.out()).isZero();
    assertThat(ended.out()).contains("whose supervisor has died");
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

  @Test
  void reportsAnInstallerThatHasDoneNothing() throws IOException {
    nodeAt("127.0.0.1");
    Commands.Outcome ended = run("true");
    assertThat(ended.exit()).isEqualTo(1);
    assertThat(ended.out()).isEqualTo("K3s' installer has written no service");
    assertThat(run("echo '[ERROR]  Download failed'; exit 5").exit()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time="now" level=fatal msg="no datastore"                                          | no datastore
          time="now" level=error msg="Shutdown request received: \\"kube-proxy exited: no\\"" | kube-proxy exited: no
          panic: runtime error                                                               | panic: runtime error
          F1227 00:00:00.000000 1 server.go:1] leaderelection lost                           | F1227 00:00:00.000000 1 server.go:1] leaderelection lost
          E1227 00:00:00.000000 1 kubelet.go:1] no memory                                    | E1227 00:00:00.000000 1 kubelet.go:1] no memory
          """)
  void saysWhyK3sEnds(String logged, String reason) throws IOException {
    Files.writeString(host.resolve("var/log/k3s.log"), "level=fatal msg=\"earlier\"\n");
    Files.writeString(
        host.resolve("said"), "level=error msg=\"harmless\"\n" + logged + "\nshutting down\n");

    Commands.Outcome ended = run(INSTALL + supervising("cat @/said"));

    assertThat(ended.exit()).isEqualTo(3);
    assertThat(ended.out()).contains("K3s has exited, and is restarting: " + reason + "\n");
    assertThat(lastLine(ended)).isEqualTo("K3s keeps exiting: " + reason);
  }

  @Test
  void judgesByTheProcessAndNotByItsLog() throws IOException {
    String fatal = "for i in 1 2 3 4 5 6; do echo level=fatal; done; ";
    nodeAt("192.0.2.1");

    Commands.Outcome ended =
        run(
            INSTALL
                + supervising(fatal + "sleep 1; sed -i s/192.0.2.1/127.0.0.1/ @/nodes; " + RUNS));

    assertThat(ended.exit()).as(ended.out()).isZero();
  }

  @Test
  void waitsForAK3sThatEndsOnlyOnce() throws IOException {
    nodeAt("127.0.0.1");

    Commands.Outcome ended = run(INSTALL + supervising("[ $1 != 1 ] || exit; " + RUNS));

    assertThat(ended.exit()).as(ended.out()).isZero();
  }

  @Test
  void doesNotTrustANodeThatIsReadyBetweenTwoEnds() throws IOException {
    nodeAt("127.0.0.1");
    // Each time that K3s is asked, another process of it has ended.
    Files.writeString(host.resolve("run/openrc/options/k3s/child_pid"), "0\n");
    Files.writeString(
        host.resolve("bin/k3s"),
        there("echo 0$(cat @/uptime) >@/run/openrc/options/k3s/child_pid\n"),
        StandardOpenOption.APPEND);

    Commands.Outcome ended = run("");

    assertThat(ended.exit()).isEqualTo(3);
    assertThat(lastLine(ended)).startsWith("K3s keeps exiting: ");
  }

  @Test
  void doesNotWaitForAServiceThatIsStopped() throws IOException {
    Files.delete(host.resolve("run/openrc/started/k3s"));

    Commands.Outcome ended = run(INSTALL);

    assertThat(ended.exit()).isEqualTo(3);
    assertThat(lastLine(ended)).isEqualTo("its service k3s does not run");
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          install | 100  | true                                     | 4
          await   | 9000 | true                                     | 4
          await   | 100  | true                                     | 11
          upgrade | 9000 | true                                     | 11
          install | 9000 | touch @/etc/rancher/k3s/first-start      | 20
          install | 9000 | tr 0-9 a-j <@/uptime                     | 20
          install | 9000 | echo 'msg="Importing images from a.tar"' | 20
          """)
  void waitsAsLongAsK3sMayGetFurther(String action, String uptime, String eachMinute, int minutes)
      throws IOException {
    Files.writeString(host.resolve("etc/init.d/k3s"), "installed");
    Files.writeString(host.resolve("uptime"), uptime);

    Commands.Outcome ended =
        run(action, "true", LOGS_WAITING + eachMinute + " >>@/var/log/k3s.log; " + passing(60));

    assertThat(ended.exit()).isEqualTo(3);
    assertThat(ended.out())
        .contains("to be ready: Waiting to retrieve: bad yaml (1:00 ", "\nstalled yes\n");
    assertThat(lastLine(ended))
        .isEqualTo(
            "its node is not ready after %d minutes: Waiting to retrieve: bad yaml", minutes);
  }

  @Test
  void checksAWorkingServerWithoutAPauseOrAChange() throws IOException {
    nodeAt("127.0.0.1");
    Path mark = Files.createFile(host.resolve("etc/rancher/k3s/first-start"));

    assertThat(run("check", "", "exit 9").exit()).isZero();
    assertThat(mark).exists();
    assertThat(host.resolve("etc/logrotate.d")).doesNotExist();
  }

  @Test
  void callsAServerDownOnlyIfItsLeaseStaysOld() throws IOException {
    nodeAt("127.0.0.1");
    Files.writeString(host.resolve("lease"), "2020-01-01T00:00:00.000000Z\n");

    Commands.Outcome down = run("check", "", LOGS_WAITING + passing(4));

    assertThat(down.exit()).isEqualTo(3);
    assertThat(down.out()).isEqualTo("its node is not ready: Waiting to retrieve: bad yaml");
    assertThat(run("check", "", "date -u +%FT%T >@/lease; " + passing(4)).exit()).isZero();
  }

  @Test
  void doesNotCallASlowServerDown() throws IOException {
    nodeAt("127.0.0.1");
    Files.writeString(host.resolve("bin/k3s"), there("#!/bin/sh\n" + passing(20)));

    assertThat(run("check", "", passing(4)).exit()).isEqualTo(1);
  }

  @Test
  void checksThatARespawnedServerStaysUp() throws IOException, InterruptedException {
    nodeAt("127.0.0.1");
    Process k3s = new ProcessBuilder("sleep", "60").start();
    try {
      Files.writeString(host.resolve("run/openrc/options/k3s/child_pid"), k3s.pid() + "\n");
      Files.writeString(host.resolve("run/openrc/options/k3s/start_count"), "1\n");

      assertThat(run("check", "", passing(4)).exit()).isZero();
      assertThat(host.resolve("uptime")).hasContent("120");
      Commands.Outcome ended =
          run("check", "", "kill %d 2>&-; %s".formatted(k3s.pid(), passing(4)));
      assertThat(ended.exit()).isEqualTo(3);
      assertThat(ended.out()).startsWith("K3s has exited: ");
    } finally {
      k3s.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "none, False, %s, true",
    "vxlan, False, %s, false",
    "none, Unknown, %s, false",
    "none, False, '[container runtime is down, %s]', false"
  })
  void acceptsANodeThatOnlyLacksItsOwnersPlugin(
      String backend, String state, String message, boolean isAccepted) throws IOException {
    nodeAt("127.0.0.1 " + message.formatted(ModelObjects.NO_PLUGIN));
    Path nodes = host.resolve("nodes");
    Files.writeString(nodes, Files.readString(nodes).replace("True", state));
    Files.writeString(host.resolve("config"), "{\"FlannelBackend\":\"%s\"}".formatted(backend));

    Commands.Outcome ended = run("install", INSTALL, passing(600));

    assertThat(ended.exit()).isEqualTo(isAccepted ? 0 : 3);
    assertThat(ended.out().endsWith("network-plugin missing")).isEqualTo(isAccepted);
    assertThat(run("check", "", passing(8)).exit()).isEqualTo(isAccepted ? 4 : 3);
  }

  @ParameterizedTest
  @CsvSource({"install, false", "upgrade, true"})
  void aProxyAndAMirrorOutlastTheInstaller(String action, boolean keepsAll) throws IOException {
    nodeAt("127.0.0.1");
    Path variables =
        Files.writeString(
            host.resolve("etc/rancher/k3s/k3s.env"),
            "https_proxy=proxy\nexport GITHUB_URL='a&b'\nK3S_TOKEN=old\n");
    String installer = "env | grep -E '^K3S_|_proxy' | tee @/at-start >" + variables;

    assertThat(run(action, INSTALL + installer, passing(4)).exit()).isZero();

    assertThat(host.resolve("at-start")).content().contains("https_proxy=proxy");
    assertThat(variables)
        .content()
        .containsOnlyOnce("https_proxy")
        .containsPattern("GITHUB_URL=.a&b.");
    assertThat(Files.readString(variables).contains("K3S_TOKEN")).isEqualTo(keepsAll);
  }

  @ParameterizedTest
  @CsvSource({
    "Imported images from a.tar, 400",
    "Failed to process image event, 400",
    "other, 1000"
  })
  void waitsAWhileForTheImportOfImages(String later, String uptime) throws IOException {
    nodeAt("127.0.0.1");
    Files.writeString(host.resolve("var/log/k3s.log"), "msg=\"Importing images from a.tar\"\n");
    String pause = "; [ $(now) != 400 ] || echo 'msg=\"%s\"' >>$log".formatted(later);

    assertThat(run("install", INSTALL, passing(150) + pause).exit()).isZero();
    assertThat(host.resolve("uptime")).hasContent(uptime);
  }

  @ParameterizedTest
  @CsvSource({
    "ContentLength=9 with Body length 0, -60, false",
    "ContentLength=9 with Body length 0, 60, true",
    "connection refused, -60, true"
  })
  void deletesOnlyAnAgentsCertificateThatWasRefused(String logged, int secondsLater, boolean stays)
      throws IOException {
    Files.writeString(host.resolve("var/log/k3s.log"), logged + "\n");
    Path certificate = Files.createDirectory(host.resolve("agent")).resolve("client-kubelet.crt");
    Files.setLastModifiedTime(
        Files.createFile(certificate), FileTime.from(Instant.now().plusSeconds(secondsLater)));

    run("await", "", passing(1200), "@");

    assertThat(Files.exists(certificate)).isEqualTo(stays);
  }

  @Test
  void namesAnEarlierExitWhenItGivesUp() throws IOException {
    Files.writeString(host.resolve("var/log/k3s.log"), "Error: unknown flag\n");
    Files.writeString(host.resolve("run/openrc/options/k3s/child_pid"), "0\n");

    assertThat(lastLine(run("await", "", LOGS_WAITING + passing(1200))))
        .contains("bad yaml")
        .endsWith("unknown flag");
  }
}
