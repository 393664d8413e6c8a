package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTest {
  private static final String ADVICE =
      "  do: to do without, add: --volume-copies off; or: up --k3s-extra-args '--disable traefik'";

  @ParameterizedTest
  @ValueSource(ints = {20, 33, 40, 80})
  void noWordIsBrokenOrLost(int columns) {
    Terminal size = new Terminal(columns, 24);
    String wrapped = size.wrap(ADVICE);
    List<String> rows = List.of(wrapped.split("(?<=\\G.{%d})".formatted(columns)));

    for (List<String> shown : List.of(rows, size.split(ADVICE))) {
      assertThat(shown)
          .allMatch(row -> row.length() <= columns)
          .anyMatch(row -> row.contains("'--disable traefik'"));
      assertThat(String.join(" ", shown).strip().split(" +")).isEqualTo(ADVICE.strip().split(" +"));
    }
    assertThat(wrapped).as("a command can be copied").doesNotContain("\n");
  }

  @Test
  void coloursTakeNoRoom() {
    String line = "\u001b[31merror:\u001b[0m " + "x".repeat(13);

    assertThat(new Terminal(20, 24).split(line)).containsExactly(line);
  }

  @Test
  void aWordThatIsLongerThanARowIsSplit() {
    assertThat(new Terminal(20, 24).split("at " + "x".repeat(30)))
        .containsExactly("at " + "x".repeat(17), "x".repeat(13));
  }
}
