package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read and refused here is what gopkg.in/yaml.v2 2.4.0 reads and refuses. */
class ConfigFilesTest {
  private static String options(Content file) {
    return String.join(" ", new ConfigFiles(Map.of(ServerSettings.CONFIG, file)).all());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'# node-label:\n#   - disk=ssd' | ''",
        "'---\t\n' | ''",
        "'a:\t\"x\ty\"\t# c' | '--a=x\ty'",
        "'a: b\n  \t\nc: d' | --a=b --c=d",
        "'{\n\t\"a\": [\"b\", \"c\"]\n}' | --a=b --a=c",
        "'a: &x b\nc: *x\na: d' | --a=d --c=b",
        "'a: b\n---\nc: [' | --a=b",
        "'<<: {a: b}' | ''",
        "'a: [yes, n, \"no\", 0644, \"0644\", ~, !x b]' | --a=true --a=false --a=no --a=420 --a=0644 --a= --a=b"
      })
  void readsWhatK3sReads(String text, String expected) {
    assertThat(options(Content.of(text))).isEqualTo(expected);
    assertThat(options(Content.of(text.getBytes(StandardCharsets.UTF_16)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'token:\n\t- secret' | :2: a tab is used for indentation",
        "'token: \"secret\"\n  \t\na: b' | :2: a tab is used for indentation",
        "token:secret | :1: expected `key: value` lines",
        "'a: b\n  token: secret' | :2: the indentation, a colon or a quote is wrong",
        "token: &secret! a | :1: `&` begins an anchor",
        "'token: secret\n\1' | :2: the control character U+0001",
        "'token: secret\n# Küche' | :2 is not UTF-8 text"
      })
  void namesTheCauseButNoValue(String text, String cause) {
    assertThatThrownBy(() -> options(Content.of(text.getBytes(StandardCharsets.ISO_8859_1))))
        .hasMessageStartingWith(ServerSettings.CONFIG + cause)
        .hasMessageNotContaining("secret");
  }

  @Test
  void aLaterFileReplacesAnEarlierOneOrAddsToIt() {
    ConfigFiles files =
        new ConfigFiles(
            Map.of(
                ServerSettings.CONFIG,
                Content.of("disable: traefik\nnode-label: [a=b]\ndebug: yes"),
                ServerSettings.MORE.child(".own.YML"),
                Content.of("disable: [coredns]\nnode-label+: [c=d]"),
                ServerSettings.MORE.child("own.yaml~"),
                Content.of("{")));

    assertThat(
            files.missing(
                List.of(
                    "--disable=traefik",
                    "--disable=coredns",
                    "--node-label=a=b",
                    "--node-label=c=d",
                    "--debug")))
        .containsExactly("--disable=traefik");
  }
}
