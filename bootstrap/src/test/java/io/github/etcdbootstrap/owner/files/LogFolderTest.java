package io.github.etcdbootstrap.owner.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFolderTest {
  private static final Instant NOW = Instant.parse("2027-01-10T12:00:00Z");

  @TempDir Path home;

  private LogFolder logs() {
    return logsOf("seed");
  }

  private LogFolder logsOf(String seed) {
    return LogFolder.of(Map.of("HOME", home.toString()), OwnersFolder.at(home + "/" + seed))
        .orElseThrow();
  }

  private LogFolder.LogFile write(LogFolder.Kind kind, int second, String entry) {
    LogFolder.LogFile file = logs().create(kind, NOW.plusSeconds(second), "heading");
    file.add(entry);
    return file;
  }

  @Test
  void onlyItsOwnerCanReadALog() throws IOException {
    Path file =
        Path.of(write(LogFolder.Kind.RUN, 0, "call").keepAs(LogFolder.Kind.FAILED).orElseThrow());

    assertThat(file).hasParent(home.resolve(".local/state/etcd-bootstrap/logs"));
    assertThat(file).hasContent("heading\ncall\n");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void otherRunsDoNotPushOutOneThatHasFailed() {
    write(LogFolder.Kind.RUN, 0, "first").keepAs(LogFolder.Kind.FAILED);
    write(LogFolder.Kind.RUN, 1, "second").keepAs(LogFolder.Kind.FAILED);
    for (int second = 2; second < 20; second++) {
      write(LogFolder.Kind.RUN, second, "good");
      write(LogFolder.Kind.STATUS, second, "looked");
    }

    assertThat(logs().last(LogFolder.Kind.FAILED)).contains("heading\nsecond\n");
    assertThat(logs().folder().toFile().list()).hasSize(2 + 2 * LogFolder.KEPT);
  }

  @Test
  void aLongRunKeepsItsHeadingAndItsEnd() {
    LogFolder.LogFile file = write(LogFolder.Kind.RUN, 0, "first");
    for (int call = 0; call < 3000; call++) {
      file.add("x".repeat(200));
    }
    file.close("exit 1");
    file.keepAs(LogFolder.Kind.FAILED);

    assertThat(logs().last(LogFolder.Kind.FAILED).orElseThrow())
        .startsWith("heading\n")
        .endsWith("exit 1\n")
        .hasSizeLessThan(LogFolder.LARGEST + 100);
  }

  @Test
  void aFolderThatCannotBeWrittenStopsNothing() throws IOException {
    Files.writeString(home.resolve(".local"), "a file");

    LogFolder.LogFile file = write(LogFolder.Kind.RUN, 0, "call");
    file.close("exit 1");

    assertThat(file.keepAs(LogFolder.Kind.FAILED)).isEmpty();
    assertThat(logs().last(LogFolder.Kind.FAILED)).isEmpty();
  }

  @Test
  void aRunThatHasCalledNoHostLeavesNoFile() {
    logs().create(LogFolder.Kind.RUN, NOW, "heading").close("exit 2");

    assertThat(home).isEmptyDirectory();
  }

  @Test
  void theFailureOfAnotherClusterIsNotReturned() {
    write(LogFolder.Kind.RUN, 0, "call").keepAs(LogFolder.Kind.FAILED);

    assertThat(logsOf("other/seed").last(LogFolder.Kind.FAILED)).isEmpty();
    assertThat(logsOf("./seed/").last(LogFolder.Kind.FAILED)).isPresent();
  }
}
