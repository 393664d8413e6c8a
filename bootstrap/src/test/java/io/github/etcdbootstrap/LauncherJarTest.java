package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the launcher script. Only results of the program may be on standard output, and no messages
 * of the JVM.
 */
@Covers({"bootstrap/pom.xml", "cli/", "core/command/", "packaging/*", "pom.xml"})
class LauncherJarTest {
  private static final Path LAUNCHER = Path.of("..", "packaging", "etcd-bootstrap");
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin");

  /**
   * Contradictory sizes of the heap. The JVM prints a warning about them, by default on standard
   * output.
   */
  private static final String ODD = "-Xmx64m -XX:MaxNewSize=1g";

  @TempDir Path folder;

  @Test
  void printsWhatTheJarPrints() throws Exception {
    assertThat(launch("", "--version")).isZero();
    assertThat(text("out")).matches("etcd-bootstrap \\S+\n");
    assertThat(text("err")).isEmpty();
  }

  @Test
  void passesArgumentsAndExitStatus() throws Exception {
    assertThat(launch("", "lab", "--no such")).isEqualTo(2);
    assertThat(text("out")).isEmpty();
    assertThat(text("err")).startsWith("error: ").contains("--no such").contains("\n  do: ");
  }

  @Test
  void keepsMessagesOfTheJvmOutOfStandardOutput() throws Exception {
    assertThat(launch(ODD, "--version")).isZero();
    assertThat(text("out")).matches("etcd-bootstrap \\S+\n");
    assertThat(text("err")).contains("[warning]").contains("MaxNewSize");
  }

  @Test
  void namesTheFirstStepsOnTheOwnersMachine() throws Exception {
    assumeFalse(Program.isOnHost());
    assertThat(launch("")).isEqualTo(2);
    assertThat(text("out")).contains(" card ", " up root@", " status\n", " --help\n");
    assertThat(text("err")).isEmpty();
  }

  private int launch(String flags, String... arguments) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", LAUNCHER.toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", JAVA + ":/usr/bin:/bin");
    builder.environment().put("ETCD_BOOTSTRAP_JAR", "target/etcd-bootstrap.jar");
    if (!flags.isEmpty()) {
      builder.environment().put("JDK_JAVA_OPTIONS", flags);
    }
    Process process =
        builder
            .redirectOutput(folder.resolve("out").toFile())
            .redirectError(folder.resolve("err").toFile())
            .start();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return process.exitValue();
  }

  private String text(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }
}
