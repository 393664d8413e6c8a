package io.github.etcdbootstrap.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OngoingChangeTest {
  /** The golden plans have every kind of change. */
  @Test
  void noChangeReadsAsAnOrder() throws IOException {
    List<String> changes = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/plans"))) {
      for (Path file : files.toList()) {
        String plan = Files.readString(file).split("\n----\n")[1];
        if (!plan.contains("refused: ") && !plan.contains("wrong input")) {
          plan.lines()
              .filter(line -> line.matches("(?!row|nothing)[a-z]+ .*"))
              .forEach(changes::add);
        }
      }
    }

    assertThat(changes)
        .isNotEmpty()
        .map(OngoingChange::of)
        .allMatch(line -> line.matches("[a-z]+ing .*"));
  }

  @Test
  void rewordsEachPartOfAChange() {
    assertThat(OngoingChange.of("add pi2, record its ID, and promote it"))
        .isEqualTo("adding pi2, recording its ID, and promoting it");
  }

  @Test
  void keepsAdvice() {
    String advice = "if it is off, start it";
    assertThat(OngoingChange.of(advice)).isEqualTo(advice);
  }
}
