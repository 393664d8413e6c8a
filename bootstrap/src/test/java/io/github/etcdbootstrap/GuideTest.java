package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the guide stays short, and that README and the index lead to every page. */
class GuideTest {
  private static final Path README = Path.of("../README.md");
  private static final Path DOCS = Path.of("../docs");
  private static final List<String> GUIDE =
      List.of("install.md", "status.md", "repair.md", "backups.md", "updates.md", "lost.md");
  private static final int MAX_WORDS = 7_500;

  /** The index, the Chinese README, and a pointer for the messages of older baked cards. */
  private static final Set<String> NOT_IN_INDEX =
      Set.of("README.md", "README.zh-CN.md", "stick.md");

  @Test
  void theGuideIsShort() throws IOException {
    int words = 0;
    for (String page : GUIDE) {
      words += Files.readString(DOCS.resolve(page)).strip().split("\\s+").length;
    }
    assertThat(words).isLessThanOrEqualTo(MAX_WORDS);
  }

  @Test
  void readmeLinksTheGuideAndThenTheIndex() {
    assertThat(README)
        .content()
        .containsSubsequence(
            Stream.concat(GUIDE.stream(), Stream.of("README.md"))
                .map(page -> "](docs/" + page + ")")
                .toList());
  }

  @Test
  void theIndexLinksEveryPage() throws IOException {
    String index = Files.readString(DOCS.resolve("README.md"));
    assertThat(DOCS.toFile().list())
        .filteredOn(file -> file.endsWith(".md") && !NOT_IN_INDEX.contains(file))
        .isNotEmpty()
        .allMatch(page -> index.contains("](" + page + ")"));
  }

  @Test
  void readmeShowsTheRecordedScreen() throws IOException {
    String recording =
        Files.readString(DOCS.resolve("dead-card.svg")).replaceAll("<[^>]*>|\\s", "");
    String screen =
        Pattern.compile("(?s)    Done:.*?\n(?=\\S)")
            .matcher(Files.readString(README))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    assertThat(screen.lines())
        .as("copy the last screen of dead-card.svg into both READMEs")
        .allMatch(line -> recording.contains(line.replace(" ", "")));
  }
}
