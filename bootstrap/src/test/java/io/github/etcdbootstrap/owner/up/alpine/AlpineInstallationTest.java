package io.github.etcdbootstrap.owner.up.alpine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.ErasedCards;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two Pis have booted from Alpine's image, on cards that `card` has prepared. */
class AlpineInstallationTest {
  private static final String ERASE = "install mmcblk0 .*";

  private final ModelFleet fleet = ModelFleets.listed(2);
  private final PreparedCards cards = new PreparedCards(fleet.seed());
  private final ModelPi first = fleet.pi(1);
  private final ModelPi second = fleet.pi(2);

  @BeforeEach
  void insertCards() {
    for (ModelPi pi : List.of(first, second)) {
      insertImage(pi);
      Member member = new Member(new MemberName(pi.name()), new IpAddress(pi.address));
      cards.issue(new PreparedCards.Card(member, cardOf(pi), List.of()), pi.system().hostKey());
    }
  }

  private static void insertImage(ModelPi pi) {
    pi.system().insertImage(pi.name(), pi.address, cardOf(pi));
  }

  private static String cardOf(ModelPi pi) {
    return Integer.toString(pi.number).repeat(32);
  }

  /** Adds a line to what the second Pi says about its disks, until its card is erased. */
  private void reportOfDisks(String line) {
    second.answer(
        "install", 0, second.connect().run(HostScript.INSTALL.call()).out() + "\n" + line);
    second.afterCall(ERASE, () -> second.answer("install", 0, "installed yes"));
  }

  private ModelRun erasesNothing(String line, String... answers) {
    ModelRun run = fleet.type(line, answers).expect(ExitCode.WRONG_INPUT);
    assertThat(run.calls(ERASE)).isEmpty();
    return run;
  }

  @Test
  void usesUpTheNumberOfACardOnceAlpineIsOnIt() {
    assertThat(fleet.type("up").expect(0).calls("m-1 (install |take-down)"))
        .containsExactly(
            "x-k3s-m-1 install mmcblk0 62333952 3 " + cardOf(first), "x-k3s-m-1 take-down restart");

    assertThat(fleet.pis).noneMatch(pi -> pi.system().isInMemory());
    assertThat(cards.unused()).isEmpty();
    HostSurvey.Missing off =
        new HostSurvey.Missing(Destination.of(first.login()), new Problem("off", ""));
    assertThat(new ErasedCards(fleet.seed()).explained(off)).isEqualTo(off);
  }

  /** A Pi has no clock chip. */
  @Test
  void setsTheClockBeforeItJudgesTheMirror() {
    String disks = second.connect().run(HostScript.INSTALL.call()).out();
    second.behind = Duration.ofDays(400);
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
            return Optional.of(
                    new Commands.Outcome(
                        "", 0, disks + "\nlacks update certificate verify failed", ""))
                .filter(any -> call.script() == HostScript.INSTALL && pi.behind.toDays() > 0);
          }
        });

    assertThat(fleet.type("up").expect(0).calls(ERASE)).hasSize(2);
  }

  @Test
  void erasesNoCardIfOneHostHasAProblem() {
    reportOfDisks("lacks data /dev/sda1 /etcd/member/wal");

    erasesNothing("up").says("x-k3s-m-2: /dev/sda1 contains data of etcd or K3s, /etcd/member/wal");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "up --plan"})
  void erasesNoCardIfTheClusterCouldNotStart(String line) {
    first.report("listener :::2379 812/nginx");
    reportOfDisks("lacks room");

    erasesNothing(line).says("x-k3s-m-1: port 2379", "x-k3s-m-2: its card is too small");
  }

  @Test
  void erasesAnUnknownCardOnlyIfTheOwnerTypesTheHostName() {
    cards.markUsed(cardOf(second));
    reportOfDisks("holds photos/");

    erasesNothing("up", "yes").says("add --install");
    erasesNothing("up --install").says("needs a confirmation");
    erasesNothing("up --install", "yes")
        .says(
            Phrases.ERASES_CARD_IN + " x-k3s-m-2 (192.168.7.12): mmcblk0, 32 GB, with photos/.",
            "x-k3s-m-2 was not typed");

    assertThat(fleet.type("up --install", "x-k3s-m-2").expect(0).calls(ERASE))
        .contains("x-k3s-m-2 install mmcblk0 62333952 3 -");
  }

  /** A Pi may boot from a USB stick; its card must not be erased again and again. */
  @Test
  void installsOnlyOnceOnAPiThatBootsFromAnotherDisk() {
    first.afterCall("take-down restart", () -> insertImage(first));

    ModelRun run =
        fleet
            .type("up")
            .expect(ExitCode.FAILED)
            .says("x-k3s-m-1: Alpine was installed, but the system still runs in memory");

    assertThat(run.pisOf(ERASE)).containsOnlyOnce(1);
    assertThat(cards.isUnused(cardOf(first))).isTrue();
  }

  /** The message must not send the owner to look for a system that was never written. */
  @Test
  void doesNotReportAnInstallationAfterAnEarlyPowerLoss() {
    first.afterCall(ERASE, () -> insertImage(first));

    fleet
        .type("up")
        .expect(ExitCode.FAILED)
        .says("x-k3s-m-1: it was restarted before Alpine was on its card");
  }

  @Test
  void doesNotRepeatARejectedLogin() {
    List<ModelPi> rejected = new ArrayList<>();
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void connecting(ModelPi pi) {
            if (!pi.system().isInMemory()) {
              rejected.add(pi);
              throw SshException.of(
                  Destination.of(pi.login()),
                  new Commands.Outcome("ssh", 255, "", "Permission denied (publickey)."));
            }
          }
        });

    fleet.type("up").expect(ExitCode.FAILED).says("was rejected");
    assertThat(rejected).containsOnlyOnce(first);
  }

  @Test
  void namesTheLinesOfConfigTxtThatItCannotKeep() {
    reportOfDisks("medium /media/mmcblk0p1");
    second.answer("keep-config .*", 0, "kernel=mine");

    assertThat(fleet.type("up").expect(0).out()).containsOnlyOnce("kernel=mine");
  }
}
