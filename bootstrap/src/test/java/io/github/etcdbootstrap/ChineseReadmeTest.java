package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the Chinese README shows the same commands as README.md. */
class ChineseReadmeTest {
  @Test
  void hasTheSameCommands() throws IOException {
    assertThat(code(Path.of("..", "docs", "README.zh-CN.md")))
        .isNotEmpty()
        .isEqualTo(code(Path.of("..", "README.md")));
  }

  private static List<String> code(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> line.startsWith("    "))
        .map(line -> line.replaceFirst(" +# .*", ""))
        .toList();
  }
}
