package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the output shown in the documentation is what the program prints. Such output is an
 * indented block that has a `…` for omitted text, or that ends like a run.
 */
class ReadmeTest {
  private static final Path PRINTED = Path.of("src/test/resources/cli");
  private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}.*\n)+");

  @Test
  void showsTheRealOutputOfARunFromTheStick() throws IOException {
    String page = Files.readString(Path.of("..", "docs", "install.md"));
    List<String> printed = printed();

    assertThat(examples(page.substring(page.indexOf("## With a stick"))))
        .isNotEmpty()
        .allSatisfy(
            shown -> assertThat(printed).as(shown).anyMatch(withGaps(shown).asMatchPredicate()));
  }

  private static List<String> printed() throws IOException {
    try (Stream<Path> files = Files.list(PRINTED)) {
      return files.map(ReadmeTest::read).toList();
    }
  }

  /** Reads the output of a program that was started from a stick. */
  private static String read(Path file) {
    String command = "java -jar /media/usb/etcd-bootstrap.jar";
    try {
      return Files.readString(file).replaceAll("(?<![\\w./-])etcd-bootstrap(?= )", command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> examples(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .map(block -> block.group().replaceAll("(?m)^ {4}", ""))
        .filter(
            block ->
                block.contains("…") || block.contains(" " + Phrases.IS_A_HEALTHY_MEMBER + " ("))
        .toList();
  }

  private static Pattern withGaps(String shown) {
    return Pattern.compile(
        Arrays.stream(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
        Pattern.DOTALL);
  }
}
