package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.wiring.Sessions.Purpose;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests what all command lines have in common: options, help and errors. */
class CommandLineTest {
  /**
   * The words that may be suggested for a typing error. A new command or option belongs here, or in
   * {@link Main#NEVER_SUGGESTED} if it erases or empties something, or replaces a question.
   */
  private static final String HARMLESS =
      """
      --agent --alert --alert-file --ca-dir --cluster --color --dead-card --dir --dns --domain --etcd
      --for --from --gateway --grace --help --interface --json --k3s --k3s-address --k3s-airgap
      --k3s-channel --k3s-extra-args --k3s-version --key --member --members --name
      --new-keys --no-snapshot --passphrase --passphrase-file --plan --prefix --root
      --seed --seed-place --service --to --unattended --validity --verbose --version --volume-copies
      --alpine --mirror --wait --watch --within -V -h apply bake card certs check defrag init k3s lab list plan
      cluster copy host update volume refused renew report rotate save seed snapshot status up verify
      """;

  @TempDir private Path root;
  private FakeSessions sessions;

  @BeforeEach
  void aBareHost() {
    sessions = new FakeSessions(new FakeWorld(ExampleCluster.config()), root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"99999999999999999999", "9223372036854775807", "-1", "1.5", ""})
  void aLabRefusesAnInvalidTime(String seconds) {
    FakeSessions.Ran ran = sessions.run("lab", "--for", seconds);
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).startsWith("error: --for does not take `%s`".formatted(seconds));
  }

  @Test
  void helpNamesEveryCommandAndExitCode() {
    Ran ran = sessions.run("--help");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .contains("Usage: etcd-bootstrap")
        .contains("apply", "plan", "verify", "status")
        .contains("--seed", "--color", "--verbose", "--help", "--version")
        .contains("0 success", "1 failure", "2 wrong input", "3 changes pending")
        .contains("4 refused");
    assertThat(ran.err()).isEmpty();
    assertThat(sessions.opened).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "plan", "verify", "status"})
  void everyCommandHasHelp(String command) {
    Ran ran = sessions.run(command, "--help");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).contains("etcd-bootstrap " + command, "--seed", "--color", "--verbose");
    assertThat(sessions.opened).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "verify", "status"})
  void readOnlyCommandsHaveJson(String command) {
    assertThat(sessions.run(command, "--help").out()).contains("--json");
  }

  /** A list of commands shows only the first line of each description. */
  @ParameterizedTest
  @ValueSource(strings = {"certs", "seed"})
  void everyCommandIsDescribedInACompleteSentence(String group) {
    String help = sessions.run((group + " --help").strip().split(" ")).out();
    String list = help.substring(0, help.indexOf("\nCommon options"));
    assertThat(list.replaceAll("\n {3,}", " ").lines())
        .filteredOn(line -> line.startsWith("  "))
        .isNotEmpty()
        .allMatch(line -> line.endsWith("."));
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @CsvSource({"help, --help", "help up, up --help", "help seed init, seed init --help"})
  void helpIsACommandToo(String typed, String same) {
    assertThat(sessions.run(typed.split(" "))).isEqualTo(sessions.run(same.split(" ")));
  }

  @Test
  void onlyTheMainHelpHasExitCodes() {
    assertThat(sessions.run("--help").out()).contains("Exit codes: 0 success");
    assertThat(sessions.run("status", "--help").out()).doesNotContain("Exit codes");
  }

  /** The lab would silently ignore the seed. */
  @Test
  void aLabAcceptsNoSeed() {
    Ran ran = sessions.run("lab", "--seed", "/x");
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).startsWith("error: a lab makes its own seed, so --seed does not apply");
    assertThat(sessions.run("--seed", "/x", "lab").exit()).isEqualTo(2);
    assertThat(sessions.run("lab", "--help").out()).contains("--dir").doesNotContain("--seed");
  }

  @Test
  void aLabDoesNotKillItsOnlyCard() {
    Ran ran = sessions.run("lab", "--dead-card", "--members", "1", "--dir", root + "/lab");

    assertThat(ran.err()).startsWith("error: --dead-card: ");
    assertThat(root.resolve("lab")).doesNotExist();
  }

  @Test
  void versionIsOneLine() {
    Ran ran = sessions.run("--version");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).matches("etcd-bootstrap \\S+\\R");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--dry-run", "plan --dry-run", "aply", "apply --json", "plan extra", "--seed"})
  void reportsUnknownWords(String line) {
    Ran ran = sessions.run(line.split(" "));

    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).matches("error: .*\\R  do: .*etcd-bootstrap .*\\R");
    assertThat(sessions.opened).isEmpty();
  }

  /** `--install`, which erases cards, would be the most similar option. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "up -i /home/me/.ssh/pi root@10.0.0.1 pi@10.0.0.2|IdentityFile /home/me/.ssh/pi",
        "up root@10.0.0.1 --ssh-key=/home/me/.ssh/pi a=pi@10.0.0.2|IdentityFile /home/me/.ssh/pi",
        "up -i ~/.ssh/pi root@10.0.0.1 pi@10.0.0.2|IdentityFile ~/.ssh/pi",
        "up root@10.0.0.1 pi@10.0.0.2 -oPort=2222|Port 2222",
      })
  void explainsOptionsOfSsh(String typed, String setting) {
    Ran ran = sessions.run(typed.split(" "));
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err())
        .endsWith(
            "ssh reads them from ~/.ssh/config\n  do: leave it out, and first run: printf '%s\\n' ''"
                + " 'Host 10.0.0.1 10.0.0.2' '  "
                + setting
                + "' >>~/.ssh/config\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "up --ip 192.168.7.11 --user pi|etcd-bootstrap up pi@192.168.7.11",
        "install --ip 192.168.7.11 --user pi|etcd-bootstrap up pi@192.168.7.11 --k3s",
        "join --ip=192.168.7.21 --server-ip 192.168.7.11|etcd-bootstrap up --agent root@192.168.7.21",
        "up --host pi1 --ssh-key ~/.ssh/pi|ssh-add ~/.ssh/pi && etcd-bootstrap up root@pi1",
        "up 10.0.0.1 pi@10.0.0.2 -p 2222|etcd-bootstrap up ssh://root@10.0.0.1:2222 ssh://pi@10.0.0.2:2222",
        "up -l pi|etcd-bootstrap up pi@ADDRESS"
      })
  void namesTheCommandForOptionsOfK3sup(String typed, String command) {
    assertThat(sessions.run(typed.split(" ")).err()).endsWith("  do: " + command + "\n");
  }

  @Test
  void changesSshForNoOtherHost() {
    assertThat(sessions.run("up", "-oStrictHostKeyChecking=no").err())
        .contains("with the addresses of the Pis")
        .doesNotContain("Host *", ">>");
  }

  @Test
  void namesAKeyOfSshByItsWholePath() {
    assertThat(sessions.run("up", "-i", "my key", "root@10.0.0.1").err())
        .contains("IdentityFile \"" + Path.of("my key").toAbsolutePath() + "\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"up --instal", "up --restor", "up --ye", "k3s --start-ove", "leav", "restor"})
  void neverSuggestsWordsThatErase(String line) {
    assertThat(sessions.run(line.split(" ")).err())
        .startsWith("error: ")
        .doesNotContainPattern("do: .*(--install|--restore|--yes|--start-over|leave|restore)");
  }

  @Test
  void everyWordIsMarkedAsHarmlessOrNot() {
    Set<String> words = new TreeSet<>();
    collect(Main.commandLine(sessions, Main.COMMANDS), words);
    Set<String> marked = new TreeSet<>(Main.NEVER_SUGGESTED);
    marked.addAll(List.of(HARMLESS.split("\\s+")));
    assertThat(words).isEqualTo(marked);
  }

  private static void collect(CommandLine command, Set<String> words) {
    command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden())
        .forEach(option -> words.addAll(List.of(option.names())));
    command
        .getSubcommands()
        .forEach(
            (name, subcommand) -> {
              words.add(name);
              collect(subcommand, words);
            });
  }

  @ParameterizedTest
  @CsvSource({"purple, 2", "auto, 3", "always, 3", "NEVER, 3"})
  void colorIsAutoAlwaysOrNever(String when, int exit) {
    assertThat(sessions.run("plan", "--color", when).exit()).isEqualTo(exit);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan --seed /x", "--seed /x plan", "plan --seed=/x", "status --seed /x"})
  void theSeedMayComeBeforeOrAfterTheCommand(String line) {
    sessions.run(line.split(" "));

    assertThat(sessions.seed).contains("/x");
  }

  @ParameterizedTest
  @CsvSource({"'', APPLY", "apply, APPLY", "plan, LOOK", "verify, VERIFY", "status, ASK"})
  void applyIsTheDefaultCommand(String line, Purpose purpose) {
    sessions.failure = Optional.of(new HostFailure("far enough", "end"));
    sessions.run(line.isEmpty() ? new String[0] : new String[] {line});

    assertThat(sessions.opened).containsExactly(purpose);
    assertThat(sessions.locks).isEqualTo(purpose == Purpose.APPLY ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "apply", "--verbose", "plan", "plan --json", "verify --json"})
  void reportsAllWrongInputTogether(String line) {
    sessions.failure =
        Optional.of(
            new BadInput(
                List.of(
                    new Problem("cluster.yml:3: `membres` is unknown", "correct it"),
                    new Problem("server.pem has expired", "make a new one"))));
    Ran ran = sessions.run(words(line));

    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err())
        .isEqualTo(
            """
            error: cluster.yml:3: `membres` is unknown
              do: correct it
            error: server.pem has expired
              do: make a new one
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "apply", "plan", "status --json"})
  void aFailureHasACauseAndARemedy(String line) {
    sessions.failure = Optional.of(new HostFailure("the stick was pulled", "put it back"));
    Ran ran = sessions.run(words(line));

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).isEqualTo("error: the stick was pulled\n  do: put it back\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "plan"})
  void onlyABugHasAStackTrace(String line) {
    sessions.failure = Optional.of(new IllegalStateException("never"));
    Ran ran = sessions.run(words(line));

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err())
        .startsWith("error: a bug in etcd-bootstrap: java.lang.IllegalStateException: never\n")
        .contains("\tat " + CommandLineTest.class.getName());
  }

  /** The first run has failed, and must have released its lock. */
  @Test
  void refusesASecondRunAtTheSameTime() {
    sessions.failure = Optional.of(new HostFailure("x", "y"));
    sessions.run("apply");
    try (var other = sessions.lock()) {
      assertThat(other).isNotNull();
      Ran ran = sessions.run("apply");

      assertThat(ran.exit()).isEqualTo(1);
      assertThat(ran.err()).startsWith("error: etcd-bootstrap is already running on this host");
      assertThat(sessions.opened).as("the first run, which holds the lock").hasSize(1);
    }
  }

  private static String[] words(String line) {
    return line.isEmpty() ? new String[0] : line.split(" ");
  }
}
