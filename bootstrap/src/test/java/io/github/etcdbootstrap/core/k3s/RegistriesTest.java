package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistriesTest {
  private static final String TEXT =
      """
      mirrors:
        "*":
        docker.io:
          endpoint:
            - https://mirror.home.lan
      configs:
        mirror.home.lan:
          auth: {username: pi, password: "sword–fish"}
      """;

  @TempDir private Path seed;

  private Registries read(String name, byte[] saved) throws IOException {
    Files.write(seed.resolve(name), saved);
    return Registries.in(OwnersFolder.ofSeed(seed.toString())).orElseThrow();
  }

  private Registries read(String text) throws IOException {
    return read("registries.yaml", text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void readsTheFileAsWindowsSavesItAndKeepsEachCharacterOfAPassword() throws IOException {
    byte[] saved = TEXT.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16);
    assertThat(read("registries.yml", saved).settings().text()).isEqualTo(TEXT);
  }

  @Test
  void tellsItsOwnFileFromTheOwners() throws IOException {
    NodeFile file = read(TEXT).file();
    String written = file.content().text();

    assertThat(file.ownership().mode()).isEqualTo(0600);
    assertThat(Registries.isFromSeed(written.strip())).isTrue();
    assertThat(Registries.isFromSeed(written.replace("docker", "quay"))).isFalse();
    assertThat(Registries.isFromSeed(TEXT)).isFalse();
    assertThat(read(written).file()).as("copied from a node into the seed").isEqualTo(file);
    assertThat(Registries.isFromSeed(read("").file().content().text().strip())).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mirrors: | mirror: | :1: K3s ignores this key",
        "endpoint: | endpoints: | :4: K3s ignores this key",
        "- https | https | :4: `endpoint` is not a list",
        "{username: pi, password: \"sword–fish\"} | sword | :8: expected `key: value` lines",
        "\"sword–fish\" | *sword | :8 is not plain YAML"
      })
  void refusesWhatK3sWouldNotUseWithoutQuotingIt(String right, String wrong, String cause) {
    assertThatThrownBy(() -> read(TEXT.replace(right, wrong)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("registries.yaml" + cause)
        .satisfies(
            e -> assertThat(e.getMessage().replace("passwords", "")).doesNotContain("sword"));
  }
}
