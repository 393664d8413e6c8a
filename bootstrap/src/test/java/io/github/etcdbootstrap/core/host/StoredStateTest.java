package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.storage.BoltFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class StoredStateTest {
  /** The alarm of a member whose database is full. The number starts with the member's ID. */
  private static final String NO_SPACE = "08e3d5a1021001=";

  private static final String CORRUPT = "08e3d5a1021002=";

  private static final String IS_ON = hex("authEnabled") + "=01";
  private static final String IS_OFF = hex("authEnabled") + "=00";

  @TempDir private Path folder;

  private static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String version(String key, String version) {
    return hex(key) + "=" + hex(version);
  }

  private DatabaseState read(Map<String, List<String>> buckets) throws IOException {
    return StoredState.readFile(Files.write(folder.resolve("db"), TestDatabase.member(buckets)));
  }

  @Test
  void findsNoVersionAndNoAlarmInANewDatabase() throws IOException {
    DatabaseState none = read(Map.of());
    assertThat(none.version()).isEmpty();
    assertThat(none.authentication()).isFalse();
    assertThat(none.alarms()).isEmpty();
    assertThat(none.size().file()).isEqualTo(4L * TestDatabase.PAGE);
    assertThat(none.size().inUse()).isEqualTo(3L * TestDatabase.PAGE);
  }

  /** K3s has no user name in the old cluster, and the members with alarms no longer exist. */
  @Test
  void aRestoreRemovesAlarmsAndAuthentication() throws IOException {
    String users = hex("root") + "=0a04";
    Path file = folder.resolve("db");
    Files.write(
        file,
        TestDatabase.member(
            Map.of(
                "alarm", List.of(NO_SPACE),
                "auth", List.of(IS_ON, hex("authRevision") + "=0000000000000003"),
                "authUsers", List.of(users),
                "cluster", List.of(version("clusterVersion", "3.5.0")),
                "key", List.of("00000000000000075f0000000000000000=01"),
                "meta", List.of(hex("consistent_index") + "=07"))));

    RestoredDatabase.prepare(file);

    DatabaseState restored = StoredState.readFile(file);
    assertThat(restored.alarms()).isEmpty();
    assertThat(restored.authentication()).isFalse();
    assertThat(restored.version()).contains(new EtcdVersion(3, 5, 0));
    try (BoltFile read = new BoltFile(file, StandardOpenOption.READ)) {
      assertThat(read.entries("auth")).hasSize(2);
      assertThat(read.entries("authUsers")).hasSize(1);
      assertThat(read.entries("key")).hasSize(1);
      assertThat(read.entries("meta")).hasSize(2);
    }
  }

  @Test
  void readsVersionAlarmsAndAuthentication() throws IOException {
    DatabaseState full =
        read(
            Map.of(
                "alarm", List.of(NO_SPACE, CORRUPT),
                "auth", List.of(IS_ON),
                "cluster", List.of(version("clusterVersion", "3.5.0")),
                "meta", List.of()));
    assertThat(full.version()).contains(new EtcdVersion(3, 5, 0));
    assertThat(full.authentication()).isTrue();
    assertThat(full.alarms()).containsExactlyInAnyOrder("NOSPACE", "CORRUPT");

    assertThat(read(Map.of("auth", List.of(IS_OFF))).authentication()).isFalse();
    assertThat(
            read(Map.of(
                    "cluster", List.of(version("clusterVersion", "3.5.0")),
                    "meta", List.of(version("storageVersion", "3.6.0"))))
                .version())
        .as("during a downgrade to 3.5")
        .contains(new EtcdVersion(3, 6, 0));
  }
}
