package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Takes the commands out of the manual, as a reader copies them. */
public final class ManualPage {
  private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}.*\n)+");

  private ManualPage() {}

  /**
   * Returns the blocks of commands from one text of a page up to another one. Examples of output,
   * which have a `…`, are left out.
   */
  public static List<List<String>> blocks(String page, String from, String to) throws IOException {
    String text = Files.readString(Path.of("..", page));
    assertThat(text).containsSubsequence(from, to);
    int start = text.indexOf(from);
    return BLOCK
        .matcher(text.substring(start, text.indexOf(to, start)))
        .results()
        .filter(block -> !block.group().contains("…"))
        .map(block -> block.group().replaceAll("\\\\\n *", "").lines().map(String::strip).toList())
        .toList();
  }

  /** Returns the blocks of README's eight steps. The first one installs the program. */
  public static List<List<String>> eightSteps() throws IOException {
    return blocks("README.md", "## Eight steps", "explains each step");
  }
}
