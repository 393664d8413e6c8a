package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs `seed init` in folders whose names Java cannot decode by itself. */
@Tag("input")
@Covers({"cli/", "core/command/", "core/seed/TypedPaths", "packaging/*"})
class FolderNamesJarTest {
  private static final String INIT = " seed init --cluster home --member a=192.168.7.11";
  private static final String JAR = "java -jar \"$ETCD_BOOTSTRAP_JAR\"";
  private static final String LAUNCHER =
      "sh " + Shell.quote(Path.of("../packaging/etcd-bootstrap").toAbsolutePath().toString());
  private static final String ACCENT = "\"$(printf 'M\\303\\272sica')\"";

  @TempDir private Path folder;

  /** Returns the output of a script, its exit code, and the paths of all CA keys. */
  private String run(String script) throws Exception {
    String whole =
        "mkdir top; cd top; (%s); echo \"exit $?\"; find . -name ca-key.pem; cd ..; rm -rf top"
            .formatted(script);
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", whole).directory(folder.toFile()).redirectErrorStream(true);
    shell.environment().clear();
    shell.environment().put("PATH", System.getProperty("java.home") + "/bin:/usr/bin:/bin");
    shell
        .environment()
        .put(
            "ETCD_BOOTSTRAP_JAR", Path.of("target/etcd-bootstrap.jar").toAbsolutePath().toString());
    return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "LANG=xx_XX.UTF-8", "LC_ALL=C", "LANG=C.UTF-8 LC_TIME=xx_XX"})
  void theLauncherWorksWithoutALocale(String locale) throws Exception {
    assertThat(run("mkdir %1$s; cd %1$s; %2$s %3$s".formatted(ACCENT, locale, LAUNCHER + INIT)))
        .endsWith("exit 0\n./Música/seed-ca/ca-key.pem\n");
  }

  @Test
  void theJarAloneRefusesBeforeItWrites() throws Exception {
    String refusal = "with LC_ALL=C.UTF-8 before it\nexit 2\n";
    assertThat(run("mkdir %1$s; cd %1$s; %2$s".formatted(ACCENT, JAR + INIT))).endsWith(refusal);
    assertThat(run(JAR + INIT + " --ca-dir " + ACCENT)).endsWith(refusal);
  }

  @Test
  void refusesANameThatIsNotUtf8() throws Exception {
    assertThat(run("mkdir \"$(printf 'M\\372sica')\"; cd M*; " + LAUNCHER + INIT))
        .contains("are not UTF-8")
        .endsWith("exit 2\n");
  }

  @Test
  void expandsTheHomeFolderAfterAnEqualsSign() throws Exception {
    assertThat(run("HOME=$PWD/home " + LAUNCHER + INIT + " --ca-dir=~/ca"))
        .endsWith("exit 0\n./home/ca/ca-key.pem\n");
  }
}
