package io.github.etcdbootstrap.owner.up.certs;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Cleanup;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.seed.CaRotation.State;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When `up` takes the next step to another certificate authority. */
@Tag(TestClasses.SLOW)
class UpNewCaTest {
  private static final String TRUST = "list-trusted-cas";
  private static final String CLIENT = "/etc/etcd/client.pem";

  private static final ModelFleet ETCD = Cleanup.never(() -> rotated(ModelFleets.etcd(3)));
  private static final ModelFleet SERVERS = Cleanup.never(() -> rotated(ModelFleets.servers(3)));

  private ModelFleet fleet = ETCD.copyInto(ModelHome.create());

  private static SeedMaker maker(ModelFleet fleet) {
    return SeedMaker.quiet(fleet.seed(), OwnersFolder.at(fleet.home + "/seed-ca"), fleet);
  }

  private static ModelFleet rotated(ModelFleet fleet) {
    maker(fleet).makeNext();
    return fleet;
  }

  private void assertStopsAt(State state, String... why) {
    fleet.type("up --yes").expect(ExitCode.CHANGES_PENDING).says(why);
    assertThat(maker(fleet).next().state()).contains(state);
  }

  /** Adds lines to what the second Pi says about its etcd. */
  private void alsoReport(String lines) {
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
            String report =
                "etcd %s\n%s".formatted(Content.of(pi.member().trusted()).sum().hex(), lines);
            return Optional.of(new Commands.Outcome(TRUST, 0, report, ""))
                .filter(any -> pi.number == 2 && call.script() == HostScript.LIST_TRUSTED_CAS);
          }
        });
  }

  @Test
  void takesEachStepAndReadsAllProgramsOfAHostOnlyOnce() {
    ModelRun run = fleet.type("up").expect(0).neverSays("cluster lock-out");

    assertThat(run.out())
        .containsSubsequence(
            Phrases.NEW_CA_STEP + " 1 of 3",
            "2 of 3",
            "3 of 3",
            Phrases.OLD_CA_IS_NO_LONGER_TRUSTED);
    assertThat(run.pisOf("program verify(?!.*--again)")).doesNotHaveDuplicates();
    assertThat(maker(fleet).next().state()).isEmpty();
  }

  /** The new member would be cut off without a certificate of the new authority. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aMemberThatJoinsInBetweenGetsBothCertificates(int steps) {
    IntStream.range(0, steps).forEach(step -> maker(fleet).next().advance());

    fleet.type("up --yes " + fleet.pi(4).login()).expect(0).says("step 2 of 3");

    assertThat(fleet.pi(4).member().trusted()).isEqualTo(fleet.pi(1).member().trusted());
    fleet.type("up --plan").expect(0);
  }

  @Test
  void takesNoStepWhileAMemberIsOff() {
    fleet.pi(3).cutPower();

    fleet.type("up --yes").expect(ExitCode.FAILED).says(Phrases.OLD_KEYS_OPEN_CLUSTER_UNTIL_THEN);

    assertThat(maker(fleet).next().state()).contains(State.WAITING);
  }

  /**
   * The member's etcd was not restarted, does not run, shows another certificate, or lacks a file.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "list-trusted-cas | etcd 0",
        "list-trusted-cas | ''",
        "program verify.* | {changes:[],refusal:null,healthy:true,certificates:{served:false}}",
        "program verify.* | {changes:[1],refusal:null,healthy:true,certificates:{served:true}}"
      })
  void stopsWhileAMemberHasNotTakenTheLastStep(String call, String answer) {
    String json =
        new Message(Message.Kind.RESULT, answer.replaceAll("(\\w+):", "\"$1\":"))
            .json(RemedyPrinter.PLAIN);
    fleet.pi(3).answer(call, 0, call.equals(TRUST) ? answer : json);

    assertStopsAt(State.WAITING, "x-k3s-m-3: its etcd does not use");
  }

  /**
   * An interrupted run has taken a step in the seed alone. Members would reject an old certificate.
   */
  @Test
  void trustsTheOldAuthorityUntilAllHostsHaveNewCertificates() {
    String authority = fleet.pi(1).member().trusted();
    String certificate = fleet.pi(1).read(CLIENT);
    alsoReport("client 192.168.7.40");
    assertStopsAt(State.TRUSTED, "192.168.7.40");
    maker(fleet).next().advance();
    List<Boolean> rejections = new ArrayList<>();
    for (ModelPi pi : members(fleet)) {
      pi.afterCall(
          "program apply.*",
          () ->
              rejections.add(
                  !pi.member().trusted().contains(authority)
                      && members(fleet).stream()
                          .anyMatch(other -> other.read(CLIENT).equals(certificate))));
    }

    fleet.type("up").expect(0).neverSays("error: ");

    assertThat(rejections).containsOnly(false);
  }

  @Test
  void stopsForAMemberThatIsNotInTheSeed() {
    String listed =
        fleet.pi(1).reached().etcdctl("member", "list").out()
            + "\n8e9e05c52164694d, started, y, https://192.168.7.19:2380, , false";
    members(fleet).forEach(pi -> pi.answer("etcdctl member list.*", 0, listed));

    assertStopsAt(State.WAITING, "etcdctl member remove 8e9e05c52164694d");
  }

  @Test
  void restartsK3sAfterAYesBeforeEtcdUsesNewCertificates() {
    fleet = SERVERS.copyInto(ModelHome.create());

    ModelRun refused =
        fleet
            .type("up", "no")
            .expect(ExitCode.CHANGES_PENDING)
            .says(Phrases.THIS_RESTARTS_K3S_ON, "rc-service k3s restart");
    assertThat(refused.pisOf(STARTS)).isEmpty();
    assertThat(maker(fleet).next().state()).contains(State.TRUSTED);

    // Whoever has the old keys may also have those of K3s.
    assertThat(fleet.type("up", "yes").expect(0).says("cluster lock-out").pisOf(STARTS))
        .containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void stopsIfK3sOutlivesItsRestart() {
    fleet = SERVERS.copyInto(ModelHome.create());
    fleet.pi(2).answer(STARTS + ".*", 0, "");

    assertStopsAt(State.TRUSTED, "its old process has not", "192.168.7.12 kill 812");
  }

  @Test
  void stopsIfK3sUsesItsOwnCertificateFiles() {
    alsoReport("k3s runs\nk3s-file /root/ca.pem");

    assertStopsAt(State.TRUSTED, "K3s reads /root/ca.pem");
  }

  /** Only the owner can know whether another client has the new files. */
  @Test
  void namesOtherClientsThatNeedTheNewAuthority() {
    alsoReport("client 127.0.0.1\nclient 192.168.7.11\nclient 192.168.7.40");

    assertStopsAt(State.TRUSTED, "next/client-key.pem root@192.168.7.40:/etc/etcd/");
    assertThat(fleet.type("up", "yes").expect(0).out()).containsOnlyOnce("is not a member");
  }

  /** An unknown client may be the thief. */
  @Test
  void givesNothingToOtherClientsDuringALockout() {
    fleet = ModelFleets.etcd(3);
    alsoReport("client 192.168.7.40");

    fleet
        .type("cluster lock-out --yes")
        .expect(0)
        .says("192.168.7.40", "give it nothing")
        .neverSays("root@192.168.7.40");
  }

  /** The stolen seed may have had the certificates of the unfinished rotation. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aLockoutFinishesARotationAndThenReplacesThatCaToo(int steps) {
    for (int step = 0; step < steps; step++) {
      maker(fleet).next().advance();
    }
    String unfinished = fleet.seed().read("next/ca.pem").orElseThrow().text().strip();

    fleet.type("cluster lock-out --yes").expect(0).says("replaced as well", Phrases.LOCKED_OUT);

    assertThat(fleet.pi(1).member().trusted()).doesNotContain(unfinished);
  }

  /** A thief who has the laptop may also have the files for the next CA. */
  @Test
  void aLockoutRefusesANextAuthorityFromBeforeTheTheft() {
    fleet
        .type("cluster lock-out --yes")
        .expect(ExitCode.WRONG_INPUT)
        .says("seed/next has a new CA");
  }
}
