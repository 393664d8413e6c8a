package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Tests the answer to a command for the owner's machine that is typed on a Pi. */
class CounterpartsTest {
  private final CommandLine program = Main.commandLine(new LiveSessions(), Main.COMMANDS);

  @ParameterizedTest
  @CsvSource({
    "up, apply",
    "up --yes --verbose, apply --verbose",
    "up --plan, plan",
    "up --k3s, k3s",
    "cluster restore, restore",
    "cluster defrag, defrag",
    "cluster defrag --plan, defrag --help",
    "host remove pi2, leave --help",
    "host reboot, --help",
    "volume list, --help",
    "certs renew, --help"
  })
  void aPiNamesItsOwnCommand(String typed, String own) {
    Problem problem = problemOf(typed, true);

    assertThat(problem.cause()).contains("runs on your own machine");
    assertThat(Spelled.text(problem.remedy())).endsWith(": etcd-bootstrap " + own);
  }

  @ParameterizedTest
  @CsvSource({"up, false", "host reboot, false", "up --seed no-such-folder, true"})
  void aSeedThatShouldBeThereIsReportedAsMissing(String typed, boolean isOnPi) {
    assertThat(problemOf(typed, isOnPi).cause()).startsWith("there is no seed in ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "repair | to set up or repair the cluster: etcd-bootstrap apply",
        "diff --seed x | to see what would change: etcd-bootstrap plan --seed x",
        "reboot | on your own machine, to restart the Pis: etcd-bootstrap host reboot"
      })
  void aGuessOnAPiLeadsToItsOwnCommand(String typed, String remedy) {
    String[] words = typed.split(" ");
    ParameterException refusal =
        catchThrowableOfType(ParameterException.class, () -> program.parseArgs(words));

    BadInput answer = new WrongCommandLine(program, true).explain(refusal, List.of(words));

    assertThat(Spelled.text(answer.problems().get(0).remedy())).hasToString(remedy);
  }

  private Problem problemOf(String typed, boolean isOnPi) {
    CommandLine.ExecutionException failure =
        catchThrowableOfType(
            CommandLine.ExecutionException.class,
            () -> new CommandLine.RunLast().execute(program.parseArgs(typed.split(" "))));
    Exception answer =
        Counterparts.explained((Exception) failure.getCause(), failure.getCommandLine(), isOnPi);
    return ((BadInput) answer).problems().get(0);
  }
}
