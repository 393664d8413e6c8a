package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.Golden;
import io.github.etcdbootstrap.owner.command.NextSteps.Started;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class NextStepsTest {
  private static final HostPath JAR = HostPath.of("/opt/my tools/etcd-bootstrap.jar");

  @TempDir Path programs;

  @Test
  void stepsForThreePis() {
    OwnersFolder seed = OwnersFolder.at("/home/me/seed");
    OwnersFolder authority = OwnersFolder.at("/home/me/seed-ca");
    HostPath jar = HostPath.of("/home/me/etcd-bootstrap.jar");
    Golden.check(
        "cli/next-steps.txt",
        Spelled.text(
            new NextSteps(ExampleCluster.spec(), seed, authority, true, jar, Started.NO).text()));
  }

  /** The stick has newer records of the hosts than the folder from which it was copied. */
  @Test
  void copiesOnlyNewFilesIfHostsMayHaveRun() throws Exception {
    Path folder = Files.createDirectories(programs.resolve("my seeds/x"));
    Files.createFile(folder.resolve("a.pem"));
    String text = steps(folder.toString(), "/root/ca", Started.MAYBE);
    assertThat(text)
        .contains("2. If hosts have run with this seed: ", "3. If none has run yet, copy");
    assertThat(runCommands(text).get(0))
        .containsExactly("cp", folder + "/cluster.yml", folder + "/a.pem", "/media/usb/x/");
  }

  @Test
  void doesNotExplainTheFirstStartOfARunningCluster() {
    assertThat(steps("/media/usb/seed", "/root/ca", Started.YES))
        .contains("2. Run etcd-bootstrap with this seed on each host, one after the other")
        .doesNotContain("java -jar");
  }

  @Test
  void saysThatTheKeyOfTheCaIsMissing() {
    OwnersFolder seed = OwnersFolder.at("/media/usb/seed");
    OwnersFolder authority = OwnersFolder.at("/media/usb/seed-ca");
    assertThat(
            Spelled.text(
                new NextSteps(ExampleCluster.spec(), seed, authority, false, JAR, Started.YES)
                    .text()))
        .contains("1. The CA's key is not in /media/usb/seed-ca", "--ca-dir FOLDER")
        .doesNotContain("Keep");
  }

  /** A shell must read the lines correctly, whatever the name of the folder. */
  @Test
  void commandsCanBePasted() throws Exception {
    String seed = "/home/o'hara/my seeds/x";
    assertThat(runCommands(steps(seed, seed + "-ca")))
        .containsExactly(
            List.of("cp", "-r", seed, JAR.toString(), "/media/usb/"),
            List.of("java", "-jar", "/media/usb/etcd-bootstrap.jar", "--seed", "/media/usb/x"),
            List.of("etcd-bootstrap", "up", "--seed", seed));
  }

  @Test
  void omitsSeedIfTheJarFindsIt() throws Exception {
    assertThat(runCommands(steps("/home/seed", "/home/seed-ca")))
        .contains(List.of("java", "-jar", "/media/usb/etcd-bootstrap.jar"));
  }

  @Test
  void copiesOnlyTheJarToASeedOnAStick() throws Exception {
    assertThat(runCommands(steps("/media/usb/seed", "/root/ca")))
        .containsExactly(
            List.of("cp", JAR.toString(), "/media/usb/"),
            List.of("java", "-jar", "/media/usb/etcd-bootstrap.jar"));
    assertThat(steps("/media/usb/seed", "/root/ca"))
        .contains("2. Put this JAR on the stick:\n", "   Take the stick from host to host");
    assertThat(runCommands(steps("/run/media/me/STICK/x", "/root/ca")))
        .endsWith(List.of("java", "-jar", "/run/media/me/STICK/x/etcd-bootstrap.jar"));
  }

  @Test
  void warnsOfACaKeyOnTheStick() {
    OwnersFolder seed = OwnersFolder.at("/media/usb/seed");
    AuthorityOptions options = new AuthorityOptions();
    assertThat(options.exposed(seed, OwnersFolder.at("/media/usb/seed-ca")))
        .hasValueSatisfying(
            warning -> assertThat(warning).startsWith("/media/usb/seed-ca: the CA's key "));
    assertThat(options.exposed(seed, OwnersFolder.at("/root/seed-ca"))).isEmpty();
    assertThat(options.exposed(OwnersFolder.at("/root/seed"), OwnersFolder.at("/root/seed-ca")))
        .isEmpty();
  }

  private static String steps(String seed, String authority) {
    return steps(seed, authority, Started.NO);
  }

  private static String steps(String seed, String authority, Started started) {
    var members = List.of(Map.entry("a", "10.0.0.1"), Map.entry("b", "fd00::2"));
    var file = NewClusterFile.of("x", members, Optional.empty(), Optional.empty());
    return Spelled.text(
        new NextSteps(
                ClusterFile.read("cluster.yml", file),
                OwnersFolder.at(seed),
                OwnersFolder.at(authority),
                true,
                JAR,
                started)
            .text());
  }

  /** Runs the commands in a text with fake programs, and returns the arguments of each. */
  private List<List<String>> runCommands(String text) throws Exception {
    for (String program : List.of("cp", "etcd-bootstrap", "java")) {
      Path file =
          Files.writeString(
              programs.resolve(program), "#!/bin/sh\nprintf '%s|' \"${0##*/}\" \"$@\"; echo\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
    return text.lines().filter(line -> line.startsWith("     ")).map(this::words).toList();
  }

  private List<String> words(String line) {
    try {
      ProcessBuilder shell = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true);
      shell.environment().put("PATH", programs.toString());
      String said =
          new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return List.of(said.strip().split("\\|"));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
