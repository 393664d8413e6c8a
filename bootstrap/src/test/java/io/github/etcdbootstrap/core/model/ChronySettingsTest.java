package io.github.etcdbootstrap.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChronySettingsTest {
  private static final Path ALPINES = Path.of("..", "test-fixtures", "chrony");

  private final Map<HostPath, String> files = new HashMap<>();

  @BeforeEach
  void installAlpinesFiles() throws IOException {
    files.put(ChronySettings.CONF, Files.readString(ALPINES.resolve("chrony.conf")));
    files.put(ChronySettings.SERVICE_CONF, Files.readString(ALPINES.resolve("chronyd.confd")));
  }

  private ChronySettings settings() {
    return ChronySettings.read(file -> Optional.ofNullable(files.get(file)));
  }

  private void edit(HostPath file, String old, String replacement) {
    files.put(file, files.get(file).replace(old, replacement));
  }

  private void correct() {
    settings().missing().forEach(file -> files.put(file.path(), file.content().text()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cmdport 0\n", "pidfile /var/run/chronyd.pid\n", ""})
  void addsToTheDefaultOfEachReleaseOnce(String lastLine) {
    edit(ChronySettings.CONF, "cmdport 0\n", lastLine);
    String before = files.get(ChronySettings.CONF);
    assertThat(settings().warning()).isEmpty();

    correct();

    assertThat(files.get(ChronySettings.CONF)).startsWith(before).endsWith("\nmakestep 1 3\n");
    assertThat(settings().missing()).isEmpty();
    assertThat(settings().warning()).isEmpty();
  }

  @Test
  void aNewCardHasTheSameFileAsACorrectedOne() {
    assertThat(settings().missing()).contains(ChronySettings.OF_NEW_CARD);
  }

  @ParameterizedTest
  @CsvSource({
    "ARGS=\"\", ARGS=\"-s\"",
    "command_args=\"\", command_args=\"-s\"",
    "ARGS=\"-4\", ARGS=\"-4\""
  })
  void setsTheOptionsOnlyIfThereAreNone(String before, String after) {
    files.put(ChronySettings.SERVICE_CONF, "FAST_STARTUP=no\n" + before + "\n# more\n");

    correct();

    assertThat(files.get(ChronySettings.SERVICE_CONF))
        .isEqualTo("FAST_STARTUP=no\n" + after + "\n# more\n");
  }

  @ParameterizedTest
  @CsvSource({
    "server router iburst, true",
    "'', true",
    "'#makestep 1 3', true",
    "' MakeStep 0.1 -1', false"
  })
  void leavesTheOwnersFileAlone(String line, boolean warns) {
    edit(ChronySettings.CONF, "rtcsync", line);

    assertThat(settings().missing()).isEmpty();
    assertThat(settings().warning().filter(text -> text.endsWith(": makestep 1 3")).isPresent())
        .isEqualTo(warns);
  }

  @Test
  void aHostWithoutChronyNeedsNothing() {
    files.clear();

    assertThat(settings().missing()).isEmpty();
    assertThat(settings().warning()).isEmpty();
  }
}
