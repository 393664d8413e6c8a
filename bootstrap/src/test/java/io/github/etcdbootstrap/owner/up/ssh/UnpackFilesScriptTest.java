package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script `unpack-files` in a folder that stands for a host. */
@Needs(Needs.LINUX)
class UnpackFilesScriptTest {
  private static final String SEED = "etc/etcd-bootstrap/seed/";

  @TempDir private Path root;
  @TempDir private Path laptop;

  @BeforeEach
  void writeBothSeeds() throws IOException {
    Files.createDirectories(root.resolve(SEED));
    Files.createDirectories(laptop.resolve(SEED));
    for (String file : List.of("cluster.yml", "ca.pem")) {
      Files.writeString(root.resolve(SEED + file), "old");
      Files.writeString(laptop.resolve(SEED + file), "new".repeat(1000));
    }
    Files.writeString(root.resolve(SEED + "alert"), "old");
  }

  /** Sends the laptop's files through a filter, and names `alert` as obsolete. */
  private Commands.Outcome unpack(String filter) {
    return unpack(filter, "");
  }

  private Commands.Outcome unpack(String filter, String functions) {
    String script =
        HostScript.UNPACK_FILES
            .text()
            .replaceAll("(?<=[= \"])/(?=etc/|var/|\\$)", root + "/")
            .replace("sync", "true");
    String line = "tar -C \"$1\" -cf - etc | %s | sh -c \"$0\" up \"$2\"".formatted(filter);
    return Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"))
        .run(
            Duration.ofMinutes(1),
            "sh",
            "-c",
            line,
            functions + script,
            laptop.toString(),
            root.resolve(SEED + "alert").toString());
  }

  @Test
  void replacesFilesAndDeletesObsoleteOnes() throws IOException {
    Commands.Outcome ended = unpack("cat");
    assertThat(ended.exit()).as(ended.err()).isZero();
    assertThat(root.resolve(SEED + "cluster.yml")).content().startsWith("new");
    assertThat(root.resolve(SEED + "ca.pem")).content().startsWith("new");
    assertThat(root.resolve(SEED + "alert")).doesNotExist();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(SEED))))
        .isEqualTo("rwx------");
  }

  @Test
  void changesNothingIfTheArchiveIsCutOff() {
    assertThat(unpack("head -c 3000").exit()).isNotZero();
    for (String file : List.of("cluster.yml", "ca.pem", "alert")) {
      assertThat(root.resolve(SEED + file)).hasContent("old");
    }
  }

  /**
   * The power is cut before one of three moves. The seed is then invalid, and not a mixture of two.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theInventoryIsMissingUntilAllOtherFilesAreInPlace(int moves) throws IOException {
    Files.writeString(laptop.resolve(SEED + "client.pem"), "new");
    Path count = Files.createFile(laptop.resolve("moves"));
    String cut =
        "mv() { [ $(wc -l <%1$s) -lt %2$d ] || exit 9; echo >>%1$s; command mv \"$@\"; }\n"
            .formatted(count, moves);

    assertThat(unpack("cat", cut).exit()).isEqualTo(9);

    assertThat(root.resolve(SEED + "cluster.yml")).doesNotExist();
  }
}
