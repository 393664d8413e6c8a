package io.github.etcdbootstrap.core.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Layout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a run installs so that `etcd-bootstrap` is a command on the host. */
@Needs(Needs.LINUX)
class ProgramTest {
  private static final Instant BUILT = Instant.parse("2026-05-01T00:00:00Z");
  private static final Instant EARLIER = BUILT.minusSeconds(1);
  private static final Instant LATER = BUILT.plusSeconds(1);

  @TempDir Path folder;
  private Path running;
  private Path installed;
  private Path launcher;

  @BeforeEach
  void twoJars() throws IOException {
    running = jar("stick.jar", BUILT, "this one");
    installed = folder.resolve("installed.jar");
    launcher = folder.resolve("etcd-bootstrap");
  }

  private Path jar(String name, Instant built, String more) throws IOException {
    Path jar = folder.resolve(name);
    try (OutputStream file = Files.newOutputStream(jar);
        ZipOutputStream zip = new ZipOutputStream(file)) {
      zip.putNextEntry(new ZipEntry("built"));
      zip.write((built + "\n").getBytes());
      zip.putNextEntry(new ZipEntry(more));
    }
    return jar;
  }

  private List<String> installs() {
    return Program.missingFiles(running, installed, launcher, BUILT).stream()
        .map(NodeFile::path)
        .map(path -> path.equals(Layout.JAR) ? "jar" : path.name())
        .toList();
  }

  private void withLauncher() throws IOException {
    Files.writeString(launcher, "#!/bin/sh\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void aJarInTheWorkingFolderIsNamedWithoutItsPath() {
    assertThat(Program.seenFrom(folder, running)).isEqualTo(Path.of("stick.jar"));
    assertThat(Program.seenFrom(folder.resolve("seed"), running)).isEqualTo(running);
  }

  @Test
  void anInstalledJarIsNamedByItsLauncher() throws IOException {
    Path jar = folder.resolve("lib/etcd-bootstrap/etcd-bootstrap.jar");
    assertThat(Program.launcherOf(jar, folder + "/bin")).isEmpty();
    launcher = Files.createDirectories(folder.resolve("bin")).resolve("etcd-bootstrap");
    withLauncher();
    assertThat(Program.launcherOf(jar, "/nowhere:" + folder + "/bin")).contains("etcd-bootstrap");
    assertThat(Program.launcherOf(jar, "/nowhere")).contains(launcher.toString());
    Files.createSymbolicLink(folder.resolve("etcd-bootstrap"), launcher);
    assertThat(Program.launcherOf(jar, folder.toString())).contains("etcd-bootstrap");
    assertThat(Program.launcherOf(jar.resolveSibling("old.jar"), folder + "/bin")).isEmpty();
  }

  @Test
  void jarAndLauncherAreInstalledIfThereAreNone() {
    assertThat(installs()).containsExactly("jar", "etcd-bootstrap");
  }

  @Test
  void nothingIsInstalledIfTheProgramIsThere() throws IOException {
    withLauncher();
    Files.copy(running, installed);
    assertThat(installs()).isEmpty();
    running = installed;
    assertThat(installs()).isEmpty();
    Files.delete(launcher);
    assertThat(installs()).containsExactly("etcd-bootstrap");
  }

  @Test
  void anOlderOrBrokenProgramIsReplacedButNotANewerOne() throws IOException {
    withLauncher();
    installed = jar("installed.jar", EARLIER, "an older one");
    assertThat(installs()).containsExactly("jar", "etcd-bootstrap");
    installed = jar("installed.jar", BUILT, "another build of the same day");
    assertThat(installs()).containsExactly("jar", "etcd-bootstrap");
    installed = jar("installed.jar", LATER, "a newer one");
    assertThat(installs()).isEmpty();
    Files.writeString(installed, "cut");
    assertThat(installs()).containsExactly("jar", "etcd-bootstrap");
  }

  @Test
  void aFolderOfClassesIsNotInstalled() {
    running = folder;
    assertThat(installs()).isEmpty();
  }
}
