package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The texts that tests quote cannot go stale unnoticed when a message is reworded. */
class QuotedTextsTest {
  /** A word, as opposed to a part of a name, path or number, which a message fills in. */
  private static final String WORD = "(?<![\\w/.\\\\%=@'-])[A-Za-z]+(?![\\w/=@'-]|\\.\\w)";

  private static final Pattern WORDS = Pattern.compile(WORD + "(?: " + WORD + ")+");
  private static final Pattern NEGATIVE =
      Pattern.compile("doesNot(Contain|Start|End|Match)\\w*|\\w+NotContaining|none(Match|Satisfy)");

  private static String program;
  private static List<Literal> inTests;

  @BeforeAll
  static void read() throws IOException {
    program =
        join(Literal.below(Path.of("src/main/java")).stream())
            + filesIn("src/main/sh", "../openrc");
    inTests = Literal.below(Path.of("src/test/java"));
  }

  /** A text that another program prints gets a constant, whose name says so. */
  @Test
  void anExcludedTextCanOccur() {
    String elsewhere = program + join(inTests.stream().filter(literal -> !isExcluded(literal)));

    assertThat(inTests.stream().filter(QuotedTextsTest::isExcluded))
        .isNotEmpty()
        .filteredOn(excluded -> !words(excluded.text()).allMatch(elsewhere::contains))
        .as("texts that neither the program nor a test has, so that excluding them cannot fail")
        .isEmpty();
  }

  private static boolean isExcluded(Literal literal) {
    return literal.calls().stream().anyMatch(NEGATIVE.asMatchPredicate());
  }

  /** Returns each run of two or more words. */
  private static Stream<String> words(String text) {
    return WORDS.matcher(text).results().map(MatchResult::group);
  }

  private static String join(Stream<Literal> literals) {
    return literals.map(Literal::text).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String filesIn(String... folders) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String folder : folders) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          all.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
      }
    }
    return all.toString();
  }
}
