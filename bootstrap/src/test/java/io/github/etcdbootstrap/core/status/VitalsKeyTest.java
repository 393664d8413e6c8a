package io.github.etcdbootstrap.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.KeyLines;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VitalsKeyTest {
  /** Matches a key where the shell, awk, sed or stat prints it. */
  private static final Pattern PRINTED =
      Pattern.compile(
          "(?:(?:echo |print |-c |tell\\()[\"']|s/\\^[^/\\n]*/|s\\|\\^[^|\\n]*\\||(?:_fact|prefixed|problem) )([a-z][a-z0-9-]+)[ \"]");

  @Test
  void theParserKnowsTheKeysOfTheScript() {
    String script = Program.script(Vitals.SCRIPT).text().replaceAll("(?m)^\\s*#.*", "");
    Set<String> printed =
        PRINTED.matcher(script).results().map(key -> key.group(1)).collect(Collectors.toSet());
    // Only the alerts read this one.
    printed.remove("k3s-down");

    assertThat(Stream.of(VitalsKey.values()).map(KeyLines::word))
        .containsExactlyInAnyOrderElementsOf(printed);
  }
}
