package io.github.etcdbootstrap.core.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromptTest {
  private final List<String> shown = new ArrayList<>();

  private Prompt typing(String input) {
    return Prompt.of(shown::add, new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"y\n", "Y\n", "Yes\n", " YES \r\n", "yes"})
  void takesYesInAnyCase(String input) {
    assertThat(typing(input).confirm("Continue?")).isTrue();
    assertThat(shown).containsExactly("Continue? yes or no:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n\ny\n", "N\ny\n", "No\ny\n", "", "maybe\n"})
  void takesNoAndTheEndOfTheInputForNo(String input) {
    assertThat(typing(input).confirm("Continue?")).isFalse();
  }

  @Test
  void asksAgainAfterAnythingElseAndLeavesTheNextAnswer() {
    Prompt prompt = typing("\nyes please\ny\n k3s \n");

    assertThat(prompt.confirm("Continue?")).isTrue();
    assertThat(shown).hasSize(3).endsWith("Please type yes or no:");
    assertThat(prompt.ask("Its name:")).isEqualTo("k3s");
    assertThat(prompt.ask("Its name:")).isEmpty();
  }
}
