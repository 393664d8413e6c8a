package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.TestMachine;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A host with a volume of K3s, on which cron runs `k3s-volumes`. K3s itself is a fake. */
final class VolumeHost {
  static final String PASSWORD = "wrought-7f3a9-iron";
  static final String STATUS = "var/lib/etcd-bootstrap/volumes/status";
  private static final String PROGRAMS = "usr/local/lib/etcd-bootstrap";
  private static final String SETTINGS = "etc/etcd-bootstrap/volumes";
  private static final String STORAGE = "var/lib/rancher/k3s/storage";

  /** The line of the kernel for the card, and the form of those for other disks. */
  static final String CARD = "20 1 179:2 / / rw - ext4 /dev/mmcblk0p2 rw\n";

  /** Asks K3s for pods. One of them has a liveness probe. */
  private static final String K3S =
      """
      case "$*" in
        *"get pods"*)
          echo '{"items": [{"metadata": {"uid": "%1$s"}, "spec": {"containers": [{"livenessProbe":
            {"periodSeconds": %2$d, "failureThreshold": 2}}]}}]}'
          ;;
        *"get pv"*) cat %3$s/volumes ;;
        *"get node"*) cat %3$s/node ;;
        *"nodes --all"*) echo "$*" >%3$s/shared ;;
        *annotate*) echo "$*" >%3$s/annotated ;;
      esac
      """;

  final Path root;

  /** The folder of the real commands. */
  private final Path commands;

  private final Path bin;

  /** The pod that uses the volume. Its ID is unique, since all tests share the cgroups. */
  final String pod = UUID.randomUUID().toString();

  /** The name of the volume's folder. */
  final String volume = "pvc-" + pod + "_default_db";

  VolumeHost(Path root) throws Exception {
    this.root = root;
    bin = Files.createDirectory(root.resolve("bin"));
    commands =
        Applets.install(root)
            .orElseGet(() -> Assumptions.abort("no busybox: test-fixtures/hosts build makes it"));
    try (DirectoryStream<Path> scripts = Files.newDirectoryStream(Path.of("src/main/sh/volumes"))) {
      for (Path script : scripts) {
        String name = script.getFileName().toString();
        program(name, Program.script("volumes/" + name).text());
      }
    }

    put("proc/self/mountinfo", CARD);
    Files.createDirectories(file("run"));
    Files.createDirectories(folder());
    put(SETTINGS + "/password", PASSWORD + "\n");
    makeCertificate();
    set("hour 2");
    probeEvery(10);
    beAsUrgentAsOthers();
  }

  /** On a busy machine, a program that yields to all others would not end in time. */
  private void beAsUrgentAsOthers() throws Exception {
    for (String yielding : List.of("nice", "ionice")) {
      command(yielding, "shift 2\nexec \"$@\"");
    }
  }

  /** Installs a program beside `k3s-volumes`, for the shell of busybox. */
  void program(String name, String text) throws Exception {
    Path file = Files.createDirectories(file(PROGRAMS)).resolve(name);
    Executables.write(file, text.replaceFirst("#!/bin/sh", "#!" + commands.resolve("sh")));
  }

  /** Makes the certificate of a store on this machine, which is its own authority. */
  private void makeCertificate() throws Exception {
    String line =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj"
            + " /CN=store -addext subjectAltName=IP:127.0.0.1 -out %s/ca.pem -keyout store-key.pem";
    Process process =
        new ProcessBuilder(line.formatted(SETTINGS).split(" "))
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  /** Sets the seconds between two probes of the pod, which has to answer one of two. */
  void probeEvery(int seconds) throws Exception {
    command("k3s", K3S.formatted(pod, seconds, root));
  }

  /** Writes the settings, which always have the host's name and folder. */
  void set(String... lines) throws Exception {
    put(
        SETTINGS + "/settings",
        "name x-k3s-m-3\nstorage /%s\n%s\n".formatted(STORAGE, String.join("\n", lines)));
  }

  /**
   * Lets the host use the real restic, after these lines of shell.
   *
   * @param before may let it hang
   */
  void useRestic(String before) throws Exception {
    command("restic", before + "\nexec " + programs().resolve("restic") + " \"$@\"");
  }

  /** Returns the folder with restic and rest-server. */
  static Path programs() throws Exception {
    if (TestMachine.isAlpine()) {
      return Path.of("/usr/bin");
    }
    Process build = new ProcessBuilder("../test-fixtures/restic/build").start();
    String folder = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Assumptions.assumeTrue(
        build.waitFor() == 0, "no restic: test-fixtures/restic/build makes it on this machine");
    return Path.of(folder.strip());
  }

  /** Lets the host copy to a folder that stands for a mounted disk. */
  void useDisk() throws Exception {
    put(SETTINGS + "/elsewhere", "RESTIC_REPOSITORY=%s/disk\n".formatted(root));
    Files.createDirectories(file("disk"));
    put(
        "proc/self/mountinfo",
        CARD + "30 20 8:1 / %s/disk rw - ext4 /dev/sda1 rw\n".formatted(root));
    command("mount", "false");
  }

  /** Makes this host a server whose K3s lists these volumes, each `FOLDER CLAIM NODE [by-hand]`. */
  void list(String... volumes) throws Exception {
    put("etc/rancher/k3s/k3s.yaml", "");
    put(
        "volumes",
        Stream.of(volumes)
            .map(volume -> volume.split(" (?=[^ ]*/[^ /]* x-)| (?=x-|by-hand)"))
            .map(
                words ->
                    """
                    {"metadata": {"annotations": {"pv.kubernetes.io/provisioned-by": "%s"}},
                     "spec": {"local": {"path": "%s"}, "claimRef": {"namespace": "%s"},
                      "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions":
                        [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["%s"]}]}]}}}}
                    """
                        .formatted(
                            words.length > 3 ? "" : "rancher.io/local-path",
                            words[0],
                            words[1].replace("/", "\", \"name\": \""),
                            words[2]))
            .collect(Collectors.joining(",", "{\"items\": [", "]}")));
  }

  /** Returns the folder of the volume, as K3s names it. */
  String path() {
    return "/" + STORAGE + "/" + volume;
  }

  VolumeReport report() throws Exception {
    return VolumeReport.read(text(STATUS));
  }

  /** Waits for a condition. */
  static void await(String what, Callable<Boolean> condition) throws Exception {
    for (int tries = 0; !condition.call(); tries++) {
      assertThat(tries).as(what).isLessThan(3000);
      Thread.sleep(20);
    }
  }

  Path folder() {
    return file(STORAGE + "/" + volume);
  }

  Path file(String path) {
    return root.resolve(path);
  }

  void put(String path, String text) throws Exception {
    Files.createDirectories(file(path).getParent());
    Files.writeString(file(path), text);
  }

  String text(String path) throws Exception {
    return Files.exists(file(path)) ? Files.readString(file(path)) : "";
  }

  /** Puts a command before those of busybox. */
  void command(String name, String text) throws Exception {
    Executables.write(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
  }

  /** Runs `k3s-volumes`, and returns its exit status. Its output is in the file `out`. */
  int run(String... arguments) throws Exception {
    return runProgram("k3s-volumes", arguments);
  }

  int runProgram(String name, String... arguments) throws Exception {
    Process process = start(name, arguments);
    assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  Process start(String program, String... arguments) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(file(PROGRAMS + "/" + program).toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", bin + ":" + commands + ":" + System.getenv("PATH"));
    builder.environment().put("K3S_VOLUMES_ROOT", root.toString());
    return builder.redirectErrorStream(true).redirectOutput(file("out").toFile()).start();
  }
}
