package io.github.etcdbootstrap.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdviceRulesTest {
  @Test
  void noStoryGivesUpTheDataOfOtherPis() throws IOException {
    assertThat(textsIn("src/test/resources/plans"))
        .isNotEmpty()
        .flatMap(DataSteps::forOthersIn)
        .isEmpty();
  }

  /** Only the printer knows whether a login needs doas. `true` merely tries the login. */
  @Test
  void onlyThePrinterSpellsACommandOverSsh() throws IOException {
    assertThat(
            textsIn("src/main/java").stream()
                .flatMap(String::lines)
                .filter(Pattern.compile("\".*\\bssh \\S*(%s|@\\S+) (?!true|\\+)").asPredicate()))
        .isEmpty();
  }

  @Test
  void theDriverTypesThePrintedText() {
    Remedy meant = Remedy.of("then: %s", Remedy.owners("cluster restore"));

    assertThat(
            TypedCommands.in("then: etcd-bootstrap cluster shutdown", meant, Reader.LAPTOP)
                .commands())
        .extracting(RemedyPart.Command::line)
        .containsExactly("cluster shutdown");
  }

  private static List<String> textsIn(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(folder))) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> Unchecked.of(() -> Files.readString(file)))
          .toList();
    }
  }
}
