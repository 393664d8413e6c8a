package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Birth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command in docs/each-pi.md that starts a cluster over. A host may be off while this happens
 * several times.
 */
@Needs(Needs.LINUX)
class StartingOverTest {
  @TempDir Path seed;

  @Test
  void keepsEveryEarlierBirth() throws Exception {
    for (String birth : List.of("first", "second", "third")) {
      Files.writeString(seed.resolve(Birth.FILE), birth);
      startOver();
      // The names contain the time in seconds, so a second start within the same second would fail.
      Thread.sleep(1_100);
    }

    assertThat(seed.resolve(Birth.FILE)).doesNotExist();
    try (Stream<Path> files = Files.list(seed)) {
      assertThat(files)
          .allMatch(file -> Birth.isEarlierFile(file.getFileName().toString()))
          .extracting(Files::readString)
          .containsExactlyInAnyOrder("first", "second", "third");
    }
  }

  /** Nothing is overwritten even within the same second. */
  @Test
  void keepsBothBirthsAfterStartingOverTwiceInOneSecond() throws Exception {
    Files.writeString(seed.resolve(Birth.FILE), "first");
    startOver();
    Files.writeString(seed.resolve(Birth.FILE), "second");
    startOver();

    try (Stream<Path> files = Files.list(seed)) {
      assertThat(files).hasSize(2);
    }
  }

  private void startOver() throws IOException, InterruptedException {
    String line =
        Files.readAllLines(Path.of("..", "docs", "each-pi.md")).stream()
            .map(String::strip)
            .filter(l -> l.startsWith("mv ") && l.contains(Birth.FILE))
            .findFirst()
            .orElseThrow();
    new ProcessBuilder("sh", "-c", line).directory(seed.toFile()).start().waitFor();
  }
}
