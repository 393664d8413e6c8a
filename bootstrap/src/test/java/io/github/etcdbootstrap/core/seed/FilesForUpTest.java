package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesForUpTest {
  @Test
  void namesThemAlsoIfTheyAreMisnamed(@TempDir Path stick) throws IOException {
    FolderSeed seed = OwnersFolder.at(stick.toString()).asSeed();
    Files.writeString(stick.resolve("alert"), "");
    assertThat(FilesForUp.warning(seed)).isEmpty();

    Files.writeString(stick.resolve("registries.yml"), "{");
    Files.writeString(stick.resolve("volumes.yml"), "");
    assertThat(FilesForUp.warning(seed).orElseThrow())
        .contains("has registries.yaml and volumes.yml, which only `up` applies");
  }
}
