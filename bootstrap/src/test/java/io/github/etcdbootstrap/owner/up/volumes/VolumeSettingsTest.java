package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.k3s.VolumeChoices;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the two files with which the owner decides about copies of K3s' volumes. */
class VolumeSettingsTest {
  @TempDir private Path folder;
  private OwnersFolder seed;

  @BeforeEach
  void openSeed() {
    seed = OwnersFolder.at(folder.toString());
  }

  private void write(String file, String text) {
    seed.replace(file, Content.of(text), Folder.Access.ALL);
  }

  /** YAML takes `on` for a boolean. */
  @Test
  void anotherDecisionKeepsTheChoicesForSingleVolumes() {
    assertThat(VolumeSettings.in(seed)).isEmpty();
    write(
        Seed.VOLUMES,
        "copies: On\nlarge: home/photos\nalso:\n- home/nas\npause home/db: 120\npause a/b: 30s\n");

    VolumeSettings.save(seed, Copies.ELSEWHERE);

    assertThat(VolumeSettings.in(seed))
        .contains(
            new VolumeSettings(
                Copies.ELSEWHERE,
                new VolumeChoices(
                    List.of("home/photos"),
                    List.of("home/nas"),
                    Map.of("home/db", 120, "a/b", 30))));
  }

  @ParameterizedTest
  @CsvSource({
    "copies: maybe, 1: `copies` is maybe",
    "large: [], 1: `copies` is missing",
    "copies: on\\nlarge: [photos], 2: `large` has photos",
    "copies: on\\npause db: 60, 2: `pause db` does not name a claim",
    "copies: on\\npause a/b: 3601, 2: `pause a/b` is a",
    "copies: on\\nlage: [], 2: `lage` is not a key",
  })
  void namesTheLineThatIsWrong(String text, String problem) {
    write(Seed.VOLUMES, text.replace("\\n", "\n"));
    assertThatThrownBy(() -> VolumeSettings.in(seed))
        .hasMessageContaining("volumes.yml:" + problem);
  }
}
