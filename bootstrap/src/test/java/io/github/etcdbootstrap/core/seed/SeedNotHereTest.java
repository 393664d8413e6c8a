package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedNotHereTest {
  @TempDir private Path top;

  private void create(String file) throws IOException {
    Files.createDirectories(top.resolve(file).getParent());
    Files.createFile(top.resolve(file));
  }

  @ParameterizedTest
  @CsvSource({
    "seed/cluster.yml, seed, cd ..",
    "seed/card-settings.yml, seed, cd ..",
    "seed/cluster.yml, seed-ca, cd ..",
    "seed/cluster.yml, seed/pi-settings/a, cd ../../.."
  })
  void leadsOutOfTheSeed(String file, String here, String remedy) throws IOException {
    create(file);

    assertThatThrownBy(() -> SeedNotHere.requireOutsideOfSeed(top.resolve(here)))
        .hasMessageEndingWith("\n  " + remedy);
  }

  @ParameterizedTest
  @CsvSource({"seed/cluster.yml, other", "seed/notes.txt, seed", "seed/seed/cluster.yml, seed"})
  void acceptsAnyOtherFolder(String file, String here) throws IOException {
    create(file);

    assertThatCode(() -> SeedNotHere.requireOutsideOfSeed(top.resolve(here)))
        .doesNotThrowAnyException();
  }
}
