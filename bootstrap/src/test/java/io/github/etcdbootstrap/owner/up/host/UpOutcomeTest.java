package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.alert.FirstMessage;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the messages and exit codes of `up` and `up --plan`. */
class UpOutcomeTest {
  private static final HostResult QUIET = ended("one", ExitCode.OK, "nothing to change");
  private static final HostResult PENDING =
      ended("two", ExitCode.CHANGES_PENDING, "replace a file");
  private static final HostSurvey.Missing OFF =
      new HostSurvey.Missing(Destination.of("root@off"), new Problem("it is off", "switch it on"));

  private final RecordedProgress view = new RecordedProgress();

  private static HostResult ended(String name, int exit, String text) {
    Message.Kind kind = exit == ExitCode.REFUSED ? Message.Kind.PROBLEM : Message.Kind.RESULT;
    return HostResult.of(ReachedHosts.host(name, List.of()), exit, new Message(kind, text));
  }

  private static int exit(List<HostSurvey.Missing> missing, HostResult... ended) {
    return new UpOutcome(missing, List.of(), List.of(ended), "seed").exit();
  }

  @Test
  void aPlanHasTheExitCodeOfARun() {
    assertThat(exit(List.of(), QUIET, QUIET)).isEqualTo(ExitCode.OK);
    assertThat(exit(List.of(), QUIET, PENDING)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(exit(List.of(OFF), QUIET, PENDING)).isEqualTo(ExitCode.FAILED);
    assertThat(exit(List.of(OFF), PENDING, ended("three", ExitCode.REFUSED, "")))
        .isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void namesTheHostOfEachPlannedChange() {
    HostResult two = ended("two", ExitCode.CHANGES_PENDING, "write ca.pem\nreplace conf.yml\n");
    assertThat(new UpOutcome(List.of(), List.of(), List.of(QUIET, two), "seed").plans())
        .containsExactly("two: write ca.pem", "two: replace conf.yml");
  }

  /** A host names its own copy of the seed, which the owner does not edit. */
  @Test
  void showsARefusalOnceWithCommandsForThisMachine() {
    String refused = "refused: no\n  do: mv /etc/etcd-bootstrap/seed/birth.yml x\n";
    UpOutcome outcome =
        new UpOutcome(
            List.of(OFF),
            List.of(),
            List.of(QUIET, ended("three", ExitCode.REFUSED, refused)),
            "seed");
    assertThat(outcome.plans()).isEmpty();
    assertThat(outcome.problems(RemedyPrinter.PLAIN))
        .containsExactly(
            "three: refused: no\n  do: mv seed/birth.yml x",
            "error: it is off\n  do: switch it on");
  }

  @Test
  void aCommandForAnotherMemberIsSentToItsHost() {
    ReachedHost one = ReachedHosts.host("one", List.of());
    List<Member> members = ExampleCluster.spec().members();
    Remedy remedy =
        Remedy.program("restore").at(Place.of(members.get(1).name().value())).after("over there: ");
    Message said = new Message(Message.Kind.PROBLEM, remedy);

    assertThat(
            new UpOutcome(
                    List.of(), members, List.of(HostResult.of(one, ExitCode.REFUSED, said)), "seed")
                .problems(RemedyPrinter.PLAIN))
        .containsExactly(
            "one: over there: ssh root@192.168.7.12 /usr/local/bin/etcd-bootstrap restore");
  }

  /** The advice after a refusal is the same for all hosts. */
  @Test
  void showsTheProblemOfEachHostAndTheAdviceOnce() {
    Message advice = new Message(Message.Kind.ADVICE, " \n  To start over: x\n");
    HostResult one =
        HostResult.of(
            ReachedHosts.host("one", List.of()),
            ExitCode.REFUSED,
            new Message(Message.Kind.RESULT, "restart etcd\n"),
            new Message(Message.Kind.PROBLEM, "refused: no\n  do: y\n"),
            advice);
    HostResult two =
        HostResult.of(
            ReachedHosts.host("two", List.of()),
            ExitCode.FAILED,
            new Message(Message.Kind.OTHER, "java: out of memory\n"),
            advice);
    assertThat(
            new UpOutcome(List.of(), List.of(), List.of(one, two), "seed")
                .problems(RemedyPrinter.PLAIN))
        .containsExactly(
            "one: refused: no\n  do: y", "two: java: out of memory", "  To start over: x");
  }

  @Test
  void printsOnceWhatSeveralHostsSayAlike() {
    List<HostResult> results =
        List.of(
            ended("one", ExitCode.REFUSED, "refused: a\n  do: x\n"),
            ended("two", ExitCode.REFUSED, "refused: a\n  do: x\n"),
            ended("three", ExitCode.REFUSED, "refused: b\n  do: x\n  do: y\n"));

    assertThat(new UpOutcome(List.of(), List.of(), results, "seed").problems(RemedyPrinter.PLAIN))
        .containsExactly("one, two: refused: a\n  do: x", "three: refused: b\n  do: y");
  }

  /** The command also names hosts that are not in the inventory yet. */
  @Test
  void suggestsWholeCommands() {
    UnfinishedCommand next = new UnfinishedCommand(Optional.empty(), List.of("--defrag"));
    ClusterSpec spec = ExampleCluster.spec(1);

    assertThat(
            Spelled.printer(Reader.LAPTOP, " --seed other")
                .text(
                    new UpOutcome(List.of(OFF), spec.members(), List.of(QUIET), "seed")
                        .advice(next, new CardAdvice(List.of()))))
        .isEqualTo(
            "Some hosts need attention, see above. Once that is fixed:\n  etcd-bootstrap up --defrag root@off --seed other");
  }

  /** The survivor has failed only for lack of a quorum. */
  @Test
  void endsWithTheRestoreIfTooManyPisAreOff() {
    List<Member> members = ExampleCluster.spec().members();
    List<HostSurvey.Missing> off =
        members.subList(1, 3).stream()
            .map(member -> Destination.of("root@" + member.address()))
            .map(to -> new HostSurvey.Missing(to, OFF.problem()))
            .toList();
    UpOutcome outcome =
        new UpOutcome(off, members, List.of(ended("one", ExitCode.FAILED, "")), "seed");

    Remedy advice = outcome.advice(UnfinishedCommand.NONE, new CardAdvice(List.of()));

    assertThat(outcome.areTooManyOff()).isTrue();
    assertThat(RemedyPrinter.PLAIN.text(advice))
        .contains("etcd-bootstrap card x-k3s-m-2")
        .endsWith("etcd-bootstrap cluster restore");
    assertThat(new UpOutcome(off, members, List.of(QUIET), "seed").areTooManyOff())
        .as("a new cluster that waits for its members")
        .isFalse();
  }

  /** The address was saved by an earlier `up` that failed. */
  @Test
  void aHealthyHostSendsTheFirstMessageOnce(@TempDir Path folder) {
    FirstMessage message = new FirstMessage(OwnersFolder.at(folder.toString()));
    message.request();
    ModelPi pi = ModelFleets.bare().pi(1);
    pi.write("/etc/etcd/alert", "/bin/cat");
    HostResult healthy =
        HostResult.of(pi.reached(), ExitCode.OK, new Message(Message.Kind.RESULT, ""));
    for (HostResult end : List.of(ended("one", ExitCode.FAILED, ""), healthy, healthy)) {
      UpOutcome outcome = new UpOutcome(List.of(), List.of(), List.of(end), "seed");
      assertThat(message.send(outcome, view)).isZero();
    }
    assertThat(view.said)
        .containsExactly(Phrases.FIRST_MESSAGE_WAS_SENT + ": check that it has arrived");
  }
}
