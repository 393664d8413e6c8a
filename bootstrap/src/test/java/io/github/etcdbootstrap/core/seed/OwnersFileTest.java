package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OwnersFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "https://me:secret@github.invalid/me.keys|--key https://github.invalid/… is a web address",
        "ssh-ed25519 AAAAC3Nza me@laptop|--key needs the name of a file",
        "C:\\Users\\me\\id.pub|in WSL write /mnt/c/Users/me/id.pub",
        "nas:/keys/me.pub|a path on another machine"
      })
  void saysWhatWasTypedInPlaceOfAPath(String typed, String words) {
    assertThatThrownBy(() -> OwnersFile.at("--key", typed))
        .hasMessageContaining(words)
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hosts.csv.txt", "Hosts.CSV", "hosts (1).csv", "host.csv"})
  void namesASimilarFile(String name) throws IOException {
    Files.writeString(folder.resolve(name), "");

    assertThatThrownBy(() -> OwnersFile.at("--from", folder + "/hosts.csv"))
        .hasMessageContaining("does not exist, but " + name + " does");
  }
}
