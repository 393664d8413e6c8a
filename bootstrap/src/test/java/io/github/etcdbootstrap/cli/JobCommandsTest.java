package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import io.github.etcdbootstrap.owner.command.FleetCommand;
import io.github.etcdbootstrap.owner.up.host.Job;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the commands for jobs: their help, and that each means the same as its option of `up`. */
class JobCommandsTest {
  private final CommandLine program =
      Main.commandLine(new LiveSessions(), Main.COMMANDS).setUsageHelpAutoWidth(false);

  @ParameterizedTest
  @CsvSource({
    "host update, --update",
    "host update 3.23 --yes, --update 3.23 --yes",
    "host reboot --wait 10, --reboot --wait 10",
    "host reboot pi --plan, --reboot pi --plan",
    "host shutdown pi, --reboot pi --off",
    "host replace-card pi --yes, --replace pi --yes",
    "host remove pi, --remove pi",
    "cluster restore, --restore",
    "cluster restore x.db root@pi --etcd 3.6.14 --ca-dir keys, --restore x.db root@pi --etcd 3.6.14 --ca-dir keys",
    "cluster restore root@a root@b, --restore root@a root@b",
    "cluster restore --gone a --gone b, --restore --gone a --gone b",
    "cluster restore --lost a --lost b, --restore --gone a --gone b",
    "cluster defrag, --defrag",
    "cluster lock-out, --stolen",
    "cluster lock-out pi --passphrase, --stolen pi --passphrase",
    "cluster destroy, --remove",
    "volume restore home/photos --from 2026-01-31, --restore-volume home/photos --from 2026-01-31"
  })
  void bothSpellingsMeanTheSame(String command, String options) {
    FleetCommand job = parse(command);
    FleetCommand up = parse("up " + options);

    assertThat(job.jobs()).hasSize(1).isEqualTo(up.jobs());
    assertThat(job.hosts()).isEqualTo(up.hosts());
  }

  private static FleetCommand parse(String line) {
    List<CommandLine> parsed =
        Main.commandLine(new LiveSessions(), Main.COMMANDS)
            .parseArgs(line.split(" "))
            .asCommandLineList();
    return parsed.get(parsed.size() - 1).getCommand();
  }

  @Test
  void eachJobTakesYesAndSuggestsTheCommandThatBuiltIt() {
    for (String group : List.of("host", "cluster", "volume")) {
      for (CommandLine command : program.getSubcommands().get(group).getSubcommands().values()) {
        String example = command.getCommandSpec().usageMessage().footer()[0];
        Job job = parse(example.substring("etcd-bootstrap ".length()) + " --yes").jobs().get(0);
        assertThat(Spelled.text(job.asRemedy())).isEqualTo(example);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"host remove", "host shutdown", "host reboot --k3s", "cluster destroy pi"})
  void refusesAMissingNameAndForeignWords(String typed) {
    assertThatThrownBy(() -> program.parseArgs(typed.split(" ")))
        .isInstanceOf(CommandLine.ParameterException.class);
  }

  @Test
  void eachHelpIsShort() {
    assertFits(program, 40);
    assertFits(program.getSubcommands().get("up"), 50);
    program.getSubcommands().values().stream()
        .filter(command -> !command.getCommandName().equals("up"))
        .forEach(this::assertHasLayoutAndExample);
  }

  private void assertHasLayoutAndExample(CommandLine command) {
    assertFits(command, 24);
    String name = command.getCommandSpec().qualifiedName();
    String help = command.getUsageMessage();
    assertThat(help).startsWith("Usage: " + name).contains(" [OPTIONS]\n", "Example:\n  " + name);
    program.parseArgs(help.split("Example:\n  etcd-bootstrap ")[1].strip().split(" "));
    command.getSubcommands().values().forEach(this::assertHasLayoutAndExample);
  }

  private static void assertFits(CommandLine command, int lines) {
    assertThat(command.getUsageMessage().lines())
        .hasSizeLessThanOrEqualTo(lines)
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void theHelpOfUpShowsEachOptionThatIsNoJob() {
    CommandLine up = program.getSubcommands().get("up");
    assertThat(up.getCommandSpec().options())
        .filteredOn(option -> !option.hidden())
        .allSatisfy(option -> assertThat(up.getUsageMessage()).contains(option.longestName()));
    assertThat(up.getUsageMessage()).doesNotContain("--restore", "--remove", "--reboot");
  }

  @Test
  void aCommandForAPiNamesItsCounterpart() {
    assertThat(Counterparts.insteadOf("restore", "etcd-bootstrap"))
        .hasValueSatisfying(line -> assertThat(line).endsWith("etcd-bootstrap cluster restore"));
    assertThat(Counterparts.insteadOf("up", "etcd-bootstrap")).isEmpty();
  }
}
