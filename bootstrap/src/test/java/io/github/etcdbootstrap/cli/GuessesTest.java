package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests what a line that is not quite right leads to. */
@Tag(TestClasses.SLOW)
class GuessesTest {
  private static final CommandLine PROGRAM = Main.commandLine(new LiveSessions(), Main.COMMANDS);

  @TempDir private Path root;

  private Ran run(String line) {
    FakeSessions sessions = new FakeSessions(new FakeWorld(ExampleCluster.config()), root);
    Ran ran = sessions.run(Shell.split(line).toArray(String[]::new));
    assertThat(sessions.opened).isEmpty();
    return ran;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          reboot                          | host reboot
          restart pi2 --seed 'a b' -y     | host reboot pi2 --seed 'a b'
          update                          | host update
          backup                          | snapshot save
          version                         | --version
          -v                              | --version
          statsu                          | status
          get nodes                       | status
          host restart                    | host reboot
          node reboot --all               | host reboot
          host add                        | up USER@ADDRESS
          add worker pi@10.0.0.9          | up --agent pi@10.0.0.9
          volume ls                       | volume list
          list volumes                    | volume list
          k3s upgrade                     | up --k3s --k3s-channel stable
          shutdown                        | cluster shutdown
          shutdown pi2                    | host shutdown pi2
          host shutdown --all             | cluster shutdown
          cluster destroy pi2             | host remove pi2
          host remove                     | host remove HOST
          host reboot a b                 | host reboot a
          restore volume a/b              | volume restore a/b
          up -plan                        | up --plan
          status --dry-run                | status
          --disable traefik               | up --k3s --k3s-extra-args '--disable traefik'
          status watch                    | status --watch
          status -o json                  | status --json
          --json status                   | status --json
          --sed /x status                 | status --seed /x
          --dry-run                       | up --plan
          up --k3s --dry-run              | up --k3s --plan
          reboot --dry-run --timeout=9    | host reboot --plan --wait=9
          apply --dry-run                 | plan
          up --wait                       | up --wait SECONDS
          bake                            | bake --root DIR
          up --k3s --disable traefik      | up --k3s --k3s-extra-args '--disable traefik'
          up --docker a@b --tls-san=x -y  | up a@b --yes --k3s --k3s-extra-args '--docker --tls-san=x'
          up --agent-token s3cret         | up --k3s --k3s-extra-args '--agent-token <hidden>'
          card x=10.0.0.1 --dry-run       | card --help
          cluster defrag pi2              | cluster defrag --help
          rebot                           | --help
          flash /dev/sdb                  | card --help
          upgrade k3s v1.34               | up --help
          install --ip 10.0.0.1 --datastore x            | up --help
          join --ip 10.0.0.4 --k3s-extra-args --docker   | up --help
          join --server --ip 10.0.0.2 --server-ip 10.0.0.1 --k3s-channel v1.34 | up root@10.0.0.2 --k3s-channel v1.34 --k3s
          install --ip 10.0.0.1 --tls-san 10.0.0.50 --cluster --k3s-extra-args --docker | up root@10.0.0.1 --k3s --k3s-extra-args '--tls-san 10.0.0.50 --docker'
          up pi1 -l pi --plan --seed x    | up pi@pi1 --plan --seed x
          """)
  void aGuessGetsOneCommand(String typed, String command) {
    Ran ran = run(typed);

    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).hasLineCount(2).endsWith(" etcd-bootstrap " + command + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "up --wait 5m | write a whole number of seconds, such as 300",
        "status --color red | write one of auto, always, never",
        "card --prefix x | write a whole number",
        "up --k3s --k3s | give it only once",
        "up --cluster-init | leave it out: this program sets K3s' datastore and token",
        "get pods | kubectl --kubeconfig seed/kubeconfig get pods --all-namespaces"
      })
  void anotherMistakeGetsItsRemedy(String typed, String remedy) {
    assertThat(run(typed).err()).hasLineCount(2).endsWith("\n  do: " + remedy + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "cluster", "volume", "snapshot", "certs", "seed"})
  void aGroupListsItsCommands(String group) {
    Ran ran = run(group);

    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err().lines()).allMatch(line -> line.length() <= 80);
    for (String command : PROGRAM.getSubcommands().get(group).getSubcommands().keySet()) {
      assertThat(ran.err()).contains("\n    " + command + "  ");
    }
  }

  @Test
  void aWishToTestTheAlertsGetsBothWays() {
    assertThat(run("alert test").err()).contains("up --alert", "etcd-alert try");
  }

  @ParameterizedTest
  @ValueSource(strings = {"metrics", "up --k3s --etcd-expose-metrics"})
  void aWishForMetricsGetsTheirAddress(String typed) {
    assertThat(run(typed).err()).contains("https://ADDRESS:2379/metrics");
  }

  @Test
  void upgradeGetsEachOfItsMeanings() {
    assertThat(run("upgrade").err()).contains("host update", "--k3s-channel", "--etcd VERSION");
  }

  @Test
  void uninstallGetsEachOfItsMeanings() {
    assertThat(run("uninstall").err())
        .contains("install.sh --uninstall", "host remove HOST", "cluster destroy");
  }

  @Test
  void aVerbThatAGroupLacksGetsItsCommands() {
    assertThat(run("delete volume a/b").err()).contains("\n    copy  ").doesNotContain("host");
  }

  @Test
  void eachSynonymLeadsToACommand() {
    for (CommandSynonyms.Row row : CommandSynonyms.ROWS) {
      List<CommandLine> matched =
          PROGRAM.parseArgs(row.command().toArray(String[]::new)).asCommandLineList();
      assertThat(matched.get(matched.size() - 1).getCommandName())
          .isIn(row.command().contains("--version") ? List.of("etcd-bootstrap") : row.command());
    }
  }

  @ParameterizedTest
  @CsvSource({"false, card", "true, apply"})
  void eachCommandHasALineThatStaysOnTheScreen(boolean isOnPi, String first) {
    List<String> lines = CommandList.text(PROGRAM.getCommandSpec(), isOnPi).lines().toList();

    assertThat(lines).allMatch(line -> line.length() <= 80);
    for (String command : Main.COMMANDS) {
      assertThat(lines.subList(lines.size() - 23, lines.size()))
          .anyMatch(line -> line.matches("  " + command + " +[A-Z].*\\."));
    }
    assertThat(lines.get(3)).startsWith("  " + first + "  ");
  }

  @Test
  void tabGetsTheNamesOfMembersAndAgents() throws IOException {
    String line = "__names pis host reboot --seed = " + root;
    Files.writeString(root.resolve("cluster.yml"), "{cluster: a, members: {pi1: 10.0.0.1}}");
    Files.writeString(root.resolve("agents.yml"), "pi2: root@10.0.0.2\n\"$(x)\": root@10.0.0.3");
    assertThat(run(line).out()).isEqualTo("pi1\npi2\n");

    Files.writeString(root.resolve("cluster.yml"), "{");
    assertThat(run(line)).isEqualTo(new Ran(1, "", ""));
  }
}
