package io.github.etcdbootstrap;

import static io.github.etcdbootstrap.PageLayout.Kind.EXAMPLE_AS_TEXT;
import static io.github.etcdbootstrap.PageLayout.Kind.NO_BLANK_LINE;
import static io.github.etcdbootstrap.PageLayout.Kind.TABLE_AS_EXAMPLE;
import static io.github.etcdbootstrap.PageLayout.Kind.TABLE_AS_TEXT;
import static io.github.etcdbootstrap.PageLayout.Kind.UNCLOSED_FENCE;
import static io.github.etcdbootstrap.PageLayout.Kind.WRONG_CELL_COUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.etcdbootstrap.PageLayout.Fault;
import io.github.etcdbootstrap.PageLayout.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the tables and examples of every Markdown page are rendered as such. */
class PageLayoutTest {
  private static final Path TOP = Path.of("..");
  private static final Set<String> GENERATED = Set.of(".git", "target");
  private static final String TABLE = "| a | b |\n| --- | --- |\n| 1 | 2 |\n";

  @ParameterizedTest
  @MethodSource("pages")
  void nothingHasComeApart(Path page) throws IOException {
    assertThat(PageLayout.faults(Files.readString(page))).as("%s", page).isEmpty();
  }

  @Test
  void findsPagesInAllFolders() throws IOException {
    assertThat(pages())
        .containsAll(LinksTest.pages())
        .contains(TOP.resolve(".github/CONTRIBUTING.md"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("broken")
  void findsTheFault(String name, String page, int line, Kind kind) {
    assertThat(PageLayout.faults(page)).startsWith(new Fault(line, kind));
  }

  @Test
  void findsALostIndentInARealPage() throws IOException {
    String page = Files.readString(Path.of("src/test/resources/page-with-lost-indent.txt"));

    assertThat(PageLayout.faults(page)).startsWith(new Fault(4, EXAMPLE_AS_TEXT));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE + "| `x \\| y` | |\n",
        "1. Run\n   this:\n\n       one\n\n   - and\n     that\n",
        "    +---+\n    | a |\n    +---+\n\nText.\n",
        "```sh\none\n```\n",
        "etcd-bootstrap is a program.\n"
      })
  void acceptsIntactPages(String page) {
    assertThat(PageLayout.faults(page)).isEmpty();
  }

  static List<Arguments> broken() {
    return List.of(
        arguments("first line not indented", "one\n    two\n", 2, EXAMPLE_AS_TEXT),
        arguments("last line not indented", "    one\ntwo\n", 2, NO_BLANK_LINE),
        arguments("command not indented", "Run\n\netcd-bootstrap up\n", 3, EXAMPLE_AS_TEXT),
        arguments("three spaces", "Run\n\n   one\n", 3, EXAMPLE_AS_TEXT),
        arguments("four spaces in a list", "1. Run\n\n    one\n", 3, EXAMPLE_AS_TEXT),
        arguments("text touches example", "Run\n    one\n", 2, EXAMPLE_AS_TEXT),
        arguments("text before table", "Text.\n" + TABLE, 1, NO_BLANK_LINE),
        arguments("text after table", TABLE + "Text.\n", 4, WRONG_CELL_COUNT),
        arguments("blank line in table", TABLE + "\n| 3 | 4 |\n", 5, TABLE_AS_TEXT),
        arguments("no delimiter row", "| a | b |\n| 1 | 2 |\n", 1, TABLE_AS_TEXT),
        arguments("short delimiter row", "| a | b |\n| --- |\n", 1, TABLE_AS_TEXT),
        arguments("missing cell", TABLE + "| 3 |\n", 4, WRONG_CELL_COUNT),
        arguments("pipe in code", TABLE + "| `x | y` | 4 |\n", 4, WRONG_CELL_COUNT),
        arguments("wrapped row", TABLE + "| 3 | four\nand five |\n", 5, WRONG_CELL_COUNT),
        arguments("indented table", TABLE.indent(4), 2, TABLE_AS_EXAMPLE),
        arguments("open fence", "```\none\n", 1, UNCLOSED_FENCE),
        arguments("open fence before another", "```sh\na\n\n```sh\nb\n```\n", 1, UNCLOSED_FENCE));
  }

  static List<Path> pages() throws IOException {
    return pagesIn(TOP);
  }

  private static List<Path> pagesIn(Path folder) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(file);
        } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
            && !GENERATED.contains(name)) {
          pages.addAll(pagesIn(file));
        }
      }
    }
    return pages;
  }
}
