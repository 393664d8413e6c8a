package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The texts that tests quote cannot go stale unnoticed when a message is reworded. */
@Tag(TestClasses.SLOW)
class QuotedTextsTest {
  /** A word, as opposed to a part of a name, path or number, which a message fills in. */
  private static final String WORD = "(?<![\\w/.\\\\%=@'-])[A-Za-z]+(?![\\w/=@'-]|\\.\\w)";

  private static final Pattern WORDS = Pattern.compile(WORD + "(?: " + WORD + ")+");
  private static final Pattern NEGATIVE =
      Pattern.compile("doesNot(Contain|Start|End|Match)\\w*|\\w+NotContaining|none(Match|Satisfy)");

  /** The methods with which slow tests compare an output, or wait for one. */
  private static final Pattern QUOTING =
      Pattern.compile(
          "contains\\w*|(starts|ends)With|doesNot\\w+|isEqualTo|isRefused|middle|warning"
              + "|await(Said|Screen)|upUntil\\w+|cutAt|cutOffAt|upCutOff|assertLogged|assertRefusesWithPeer");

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

  @Test
  void slowTestsQuoteTheProgramOnlyThroughPhrases() {
    assertThat(inTests)
        .filteredOn(Literal::isInSlowTest)
        .filteredOn(quote -> quote.calls().stream().limit(1).anyMatch(QUOTING.asMatchPredicate()))
        .isNotEmpty()
        .filteredOn(quote -> words(quote.text()).anyMatch(QuotedTextsTest::isFromTheProgram))
        .as("quotes in slow tests; judge the hosts or the exit code, or use a constant in Phrases")
        .isEmpty();
  }

  /** A phrase that is not in the sources as such needs a unit test or a golden file that has it. */
  @Test
  void eachPhraseIsStillPrinted() throws Exception {
    String pinned =
        filesIn(file -> !Literal.isInSlowTest(file) && !file.endsWith("Phrases.java"), "src/test");
    List<String> stale = new ArrayList<>();
    for (Field field : Phrases.class.getFields()) {
      String phrase = (String) field.get(null);
      Pattern use = Pattern.compile("Phrases\\s*[.]" + field.getName() + "\\b");
      boolean isInProgram = program.contains(phrase) || isPutTogether(phrase);
      if (!isInProgram && !pinned.contains(phrase) && !use.matcher(pinned).find()) {
        stale.add(field.getName() + " = " + phrase);
      }
    }

    assertThat(stale).as("constants in Phrases that the program no longer has").isEmpty();
  }

  /** Returns whether the program has all words of a phrase in which it fills in a value. */
  private static boolean isPutTogether(String phrase) {
    return words(phrase).findAny().isPresent() && words(phrase).allMatch(program::contains);
  }

  /** Looks for three words in a row. Short ones, as in "is not on", would be found by chance. */
  private static boolean isFromTheProgram(String run) {
    List<String> words = List.of(run.split(" "));
    return IntStream.rangeClosed(3, words.size())
        .mapToObj(end -> words.subList(end - 3, end))
        .filter(three -> three.stream().filter(word -> word.length() > 3).count() > 1)
        .anyMatch(three -> program.contains(String.join(" ", three)));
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
    return filesIn(file -> true, folders);
  }

  private static String filesIn(Predicate<Path> wanted, String... folders) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String folder : folders) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).filter(wanted).toList()) {
          all.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
      }
    }
    return all.toString();
  }
}
