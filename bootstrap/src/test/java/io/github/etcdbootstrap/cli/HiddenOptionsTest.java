package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** No message names an option that no help shows, unless the owner has typed it. */
class HiddenOptionsTest {
  /** The files that read these options. What they say about them is tested by typing them. */
  private static final Set<String> READERS = Set.of("HiddenJobOptions.java", "OptionRules.java");

  private static final Pattern HIDDEN = hiddenOptions();

  @TempDir private Path root;

  /** Matches the hidden options of `up`, except those that the help of a job shows. */
  private static Pattern hiddenOptions() {
    Map<String, CommandLine> commands =
        Main.commandLine(new LiveSessions(), Main.COMMANDS).getSubcommands();
    List<CommandSpec> jobs =
        Stream.of("host", "cluster", "volume")
            .flatMap(group -> commands.get(group).getSubcommands().values().stream())
            .map(CommandLine::getCommandSpec)
            .toList();
    return Pattern.compile(
        commands.get("up").getCommandSpec().options().stream()
            .filter(OptionSpec::hidden)
            .map(OptionSpec::longestName)
            .filter(name -> jobs.stream().allMatch(job -> job.findOption(name) == null))
            .collect(Collectors.joining("|", "(?:", ")(?![\\w-])")));
  }

  @Test
  void noOtherSourceFileNamesOne() throws IOException {
    // Scripts pass options of the same name to other programs.
    Pattern afterUp = Pattern.compile("\\bup .*" + HIDDEN);
    List<String> found = new ArrayList<>();
    try (Stream<Path> files =
        Stream.concat(Files.walk(Path.of("src/main")), Files.walk(Path.of("../openrc")))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        if (!READERS.contains(name)) {
          Pattern wrong = name.endsWith(".java") ? HIDDEN : afterUp;
          wrong
              .matcher(Files.readString(file))
              .results()
              .forEach(hit -> found.add(name + ": " + hit.group()));
        }
      }
    }
    assertThat(found).as("suggest a job with UnfinishedCommand.of").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up --off",
        "up --gone a",
        "up --from 2026-01-31",
        "up --replace=",
        "up --replace a --update",
        "up --replace a --reboot",
        "up --update --reboot",
        "up --remove a b",
        "up --remove --k3s",
        "up --remove a --spare a",
        "up --defra",
        "up --updat",
        "up --restore-vol"
      })
  void aRefusedLineGetsNoneThatItLacks(String line) {
    FakeSessions sessions = new FakeSessions(new FakeWorld(ExampleCluster.config()), root);
    List<String> typed = List.of(line.split("[ =]"));

    FakeSessions.Ran ran = sessions.run((line + " --seed " + root.resolve("none")).split(" "));

    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).doesNotContain("there is no seed");
    assertThat(HIDDEN.matcher(ran.err()).results().map(MatchResult::group)).isSubsetOf(typed);
  }
}
