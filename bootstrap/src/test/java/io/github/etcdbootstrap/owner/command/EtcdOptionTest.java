package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.text.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class EtcdOptionTest {
  private static EtcdOption parse(String version) {
    return CommandLine.populateCommand(new EtcdOption(), "--etcd", version);
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.33, 3.5.33",
    "v3.5.33, 3.5.33",
    "' 3.5.33 ', 3.5.33",
    "3.5.33-0, 3.5.33",
    "3.6.17, 3.6.17",
    "3.7.1, 3.7.1",
    "3.5, 3.5.33",
    "v3.6, 3.6.15"
  })
  void acceptsEachFormOfAVersion(String typed, String version) {
    assertThat(parse(typed).wanted()).contains(EtcdVersion.parse(version));
  }

  @ParameterizedTest
  @CsvSource({
    "3.7, 3.7.4",
    "3.5.x, 3.5.33",
    "3.6.x, '3.6.15, which is recommended'",
    "3.6.0-rc.1, '3.6.15, which is recommended'",
    "latest, '3.6.15, which is recommended'",
    "3.4.30, '3.6.15, which is recommended'",
    "4.0, '3.6.15, which is recommended'",
    "'', '3.6.15, which is recommended'"
  })
  void suggestsAReleaseForAnUnclearVersion(String typed, String example) {
    assertThatThrownBy(() -> parse(typed).wanted())
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--etcd " + typed)
        .hasMessageEndingWith("\n  write all three numbers, such as --etcd " + example);
  }

  @Test
  void isEmptyByDefault() {
    assertThat(new EtcdOption().wanted()).isEmpty();
  }
}
