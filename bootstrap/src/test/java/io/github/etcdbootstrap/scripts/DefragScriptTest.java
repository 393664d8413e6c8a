package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the script that cron runs every week, and that it has the same rule as {@link
 * DatabaseSize}.
 */
@Timeout(60)
@Needs(Needs.BUSYBOX)
class DefragScriptTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "9.1e+07, 3e+07, true",
    "9.1e+07, 4.6e+07, false",
    "5e+07, 1000, false",
    "50000001, 0, true",
    "2.1e+09, 1.2e+09, false",
    "2.1e+09, 1e+09, true",
  })
  void defragmentsOnlyADatabaseThatIsMostlyFree(String file, String inUse, boolean due)
      throws Exception {
    String page =
        "etcd_mvcc_db_total_size_in_bytes %s\netcd_mvcc_db_total_size_in_use_in_bytes %s\n";
    assertThat(called("echo '" + page.formatted(file, inUse) + "'")).isEqualTo(due);
    DatabaseSize size =
        new DatabaseSize((long) Double.parseDouble(file), (long) Double.parseDouble(inUse));
    assertThat(size.isWorthShrinking()).isEqualTo(due);
  }

  @ParameterizedTest
  @CsvSource({"exit 1", "echo busy"})
  void doesNothingWithoutTheMetrics(String wget) throws Exception {
    assertThat(called(wget)).isFalse();
  }

  private boolean called(String wget) throws Exception {
    Optional<Path> busybox = Applets.install(root);
    Path commands = busybox.orElse(Path.of("/usr/bin"));
    command("wget", wget);
    command("sleep", "");
    command("etcd-bootstrap", "echo \"$@\" >" + root.resolve("called"));
    ProcessBuilder builder =
        new ProcessBuilder(
            commands.resolve("sh").toString(), "-c", Program.script("cron/etcd-defrag").text());
    builder.environment().put("ROOT", root.toString());
    builder.environment().put("PATH", root + ":" + commands);
    Process process = builder.start();
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    Path called = root.resolve("called");
    return Files.exists(called) && Files.readString(called).equals("defrag --unattended\n");
  }

  private void command(String name, String text) throws Exception {
    Path file = Files.writeString(root.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
