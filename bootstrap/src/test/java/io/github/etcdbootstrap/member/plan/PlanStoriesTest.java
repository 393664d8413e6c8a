package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the plan for each story with its golden file in src/test/resources/plans. `mvn -pl
 * bootstrap test -Dtest=PlanStoriesTest -Dgolden.update=true` writes the files again; read the
 * diff.
 */
class PlanStoriesTest {
  private static final Path FOLDER = Path.of("src/test/resources/plans");

  static Stream<Story> stories() {
    return Stream.of(
            FoundingStories.all(),
            BlockedStories.all(),
            RefusalStories.all(),
            TwoClustersStories.all(),
            MemberStories.all(),
            VersionStories.all(),
            LossStories.all(),
            TakeOverStories.all(),
            LeavingStories.all(),
            LastRowStories.all(),
            KeptSeedStories.all(),
            LocalStories.all(),
            ClockStories.all())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("stories")
  void theFactsLeadToThePlan(Story story) {
    String text = story.text();
    Golden.check("plans/" + story.file() + ".txt", text);
    PrintedAdvice.check(text, Reader.STICK);
  }

  @ParameterizedTest
  @MethodSource("stories")
  void theNameHasTheRowThatDecides(Story story) {
    if (story.file().startsWith("row-")) {
      int row = Integer.parseInt(story.file().substring(4, 6));
      assertThat(story.text()).contains("\n----\nrow " + row + "\n");
    }
  }

  /** Without that, `up` would show a shell command and not say on which machine to type it. */
  @ParameterizedTest
  @MethodSource("stories")
  void whatLooksLikeACommandForThisHostIsDeclaredAsOne(Story story) {
    String seed = story.host().facts().seed().place();
    assertThat(story.remedies())
        .filteredOn(remedy -> !isForOwnShell(remedy) && !Spelled.text(remedy).contains(seed))
        .as("build it with Remedy.here")
        .noneMatch(
            remedy ->
                isForOwnShell(Message.read(Spelled.text(MessageText.toDo(remedy))).get(0).text()));
  }

  private static boolean isForOwnShell(Remedy remedy) {
    return remedy.commands().stream().anyMatch(RemedyPart.Command::isForOwnShell);
  }

  @Test
  void everyGoldenFileHasAStory() throws IOException {
    try (Stream<Path> texts = Files.list(FOLDER)) {
      assertThat(texts.map(p -> p.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(stories().map(s -> s.file() + ".txt").toList());
    }
  }
}
