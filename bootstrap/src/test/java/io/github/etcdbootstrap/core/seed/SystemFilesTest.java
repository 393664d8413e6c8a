package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemFilesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@eaDir/x",
        "#recycle/a.db",
        ".AppleDouble/ca.pem",
        ".@__thumb/x",
        "._client-key.pem",
        ".DS_Store",
        "Thumbs.db"
      })
  void noFolderOfASeedShowsThem(String name) throws IOException {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    SettingsFolder settings = new SettingsFolder(seed, "pi");
    Map<String, Content> parts =
        Map.of(
            SettingsFolder.MODES,
            Content.of("644 root:root /root/._own\n"),
            "files/root/._own",
            Content.of("x"));
    settings.save(parts, false, Instant.EPOCH);
    for (String below :
        List.of(
            "", Seed.MARKS, Seed.PI_SETTINGS, settings.place(), settings.place() + "/files/root")) {
      Path file = folder.resolve(below).resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, "");
    }

    assertThat(seed.names()).containsExactlyInAnyOrder(Seed.MARKS, Seed.PI_SETTINGS);
    assertThat(seed.asSeed().list(Seed.MARKS)).isEmpty();
    assertThat(settings.read()).contains(parts);
  }

  @Test
  void anyOtherFolderAmongTheMarksIsIgnored() throws IOException {
    Files.createDirectories(folder.resolve(Seed.MARKS).resolve("old"));

    assertThat(HostFiles.marks(OwnersFolder.at(folder.toString()).asSeed())).isEmpty();
  }
}
