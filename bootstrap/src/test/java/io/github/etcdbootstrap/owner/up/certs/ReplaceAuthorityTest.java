package io.github.etcdbootstrap.owner.up.certs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.CaRotation.State;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.restore.RestoreDecision;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when `up` takes the next step to another certificate authority. */
class ReplaceAuthorityTest {
  private static final String HEALTHY =
      """
      {"changes": [], "refusal": null, "healthy": true, "certificates": {"served": true}}
      """;

  private static final SuggestedCommand NEXT = new SuggestedCommand(" --seed /x");

  @TempDir private Path top;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private SeedMaker maker;
  private UpSeed seed;
  private int reached = 3;
  private int runs;

  /** The exit code of each run. */
  private int exit;

  /** The output of the script `list-trusted-cas` on the third host, unless it is empty. */
  private String trustOfThird = "";

  /** Additional output of the script `list-trusted-cas` on the second host. */
  private String trustOfSecond = "";

  @BeforeEach
  void aSeedWithAnotherAuthority() {
    OwnersFolder folder = OwnersFolder.at(top.resolve("seed").toString());
    OwnersFolder keys = OwnersFolder.at(top.resolve("seed-ca").toString());
    maker = SeedMaker.quiet(folder, keys, new SystemClock());
    seed = new UpSeed(folder, maker, "k3s", Optional.empty());
    List<Map.Entry<String, String>> members =
        IntStream.rangeClosed(1, 3)
            .mapToObj(number -> Map.entry("x-k3s-m-" + number, "192.168.7.1" + number))
            .toList();
    maker.make(Optional.of(NewClusterFile.of("k3s", members, Optional.empty(), Optional.empty())));
    maker.makeNext();
    hosts.forEach(host -> host.says.put("verify", HEALTHY));
    Map<String, String> second = hosts.get(1).says;
    hosts.get(1).onK3s =
        () -> second.put("trust", second.get("trust").replace("k3s-older yes", ""));
    useWhatTheSeedHas();
  }

  private void useWhatTheSeedHas() {
    Content client =
        OwnersFolder.at(top.resolve("seed").toString()).read("client.pem").orElseThrow();
    hosts.forEach(host -> host.seed.put("client.pem", client));
    String trusts = "etcd " + seed.trustedAuthorities().sum().hex();
    hosts.forEach(host -> host.says.put("trust", trusts));
    hosts.forEach(
        host ->
            host.says.putIfAbsent(
                "members", "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false"));
    hosts.get(1).says.put("trust", trusts + "\n" + trustOfSecond);
    if (!trustOfThird.isEmpty()) {
      hosts.get(2).says.put("trust", trustOfThird);
    }
  }

  /** Runs `up`, which starts etcd on each reached host with the current certificates. */
  private Fleet up(boolean yes, Fleet before) {
    runs++;
    RestoreDecision none =
        new RestoreDecision(
            seed, seed.snapshots().folder(), view, NEXT, Instant.EPOCH, Optional.empty());
    Fleet after =
        new ReplaceAuthority(seed, view, NEXT, none, yes)
            .run(before.with(FakeRemote.survey(hosts, reached)));
    useWhatTheSeedHas();
    return after.withExit(exit);
  }

  private int changeAuthority(boolean yes) {
    Fleet fleet = up(yes, Fleet.unknown());
    while (fleet.needsAnotherPass()) {
      fleet = up(yes, fleet.forNextPass());
    }
    return new TellOfOldAuthority(maker, view).run(fleet).exit();
  }

  @Test
  void readsAllProgramsOfAHostOnlyOnce() {
    List<Boolean> areFull = new ArrayList<>();
    hosts.get(0).onQuestion =
        (call, answer) -> {
          String line = call.toString();
          if (line.contains("verify --json")) {
            areFull.add(!line.contains("--again"));
          }
          return answer.get();
        };

    changeAuthority(true);

    assertThat(areFull).containsExactly(true, false, false, false);
  }

  private List<String> steps() {
    return view.said.stream()
        .flatMap(said -> said.lines())
        .filter(said -> said.matches("new CA, .*|the old CA .*"))
        .map(said -> said.replaceFirst(":.*", ""))
        .toList();
  }

  @Test
  void makesOnePassForEachStateOfTheSeed() {
    assertThat(changeAuthority(false)).as(() -> view.said.toString()).isZero();

    assertThat(maker.next().state()).isEmpty();
    assertThat(runs).isEqualTo(4);
    assertThat(steps())
        .containsExactly(
            Phrases.NEW_CA_STEP + " 1 of 3",
            "new CA, step 2 of 3",
            "new CA, step 3 of 3",
            Phrases.OLD_CA_IS_NO_LONGER_TRUSTED + ", and its keys no longer give access to etcd");
  }

  @Test
  void warnsThatK3sSecretsMayBeStolenToo() {
    OwnersFolder.at(top.resolve("seed").toString())
        .add("k3s-token", Content.of("secret"), Folder.Access.OWNER_ALONE);
    changeAuthority(false);
    assertThat(view.said).last().asString().endsWith("etcd-bootstrap cluster lock-out --seed /x");
  }

  /** The new member would be cut off without a certificate of the new authority. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aMemberThatJoinsInBetweenGetsBothCertificates(int steps) throws IOException {
    IntStream.range(0, steps).forEach(step -> maker.next().advance());
    Path clusterYml = top.resolve("seed/cluster.yml");
    String members = "members:\n  x-k3s-m-4: 192.168.7.14";
    Files.writeString(clusterYml, Files.readString(clusterYml).replace("members:", members));
    maker.make(Optional.empty());

    assertThat(changeAuthority(false)).isZero();

    assertThat(steps()).hasSize(3).first().isEqualTo("new CA, step 2 of 3");
    assertThat(maker.plan(seed.spec().orElseThrow(), (spec, member) -> true)).isEmpty();
  }

  /** A change that cannot go on is no success, even if the other hosts are healthy. */
  @ParameterizedTest
  @CsvSource({"1, 1", "0, 3"})
  void stopsWithoutHarmWhileAMemberIsOff(int exitOfRun, int exitOfAll) {
    reached = 2;
    exit = exitOfRun;
    assertThat(changeAuthority(true)).isEqualTo(exitOfAll);
    assertThat(maker.next().state()).contains(State.WAITING);
    assertThat(view.said)
        .last()
        .asString()
        .endsWith(Phrases.OLD_KEYS_OPEN_CLUSTER_UNTIL_THEN + ".");
    assertThat(view.said.contains("error: is off\n  do: look")).isEqualTo(exitOfRun == 0);

    reached = 3;
    exit = 0;
    assertThat(changeAuthority(false)).isZero();
    assertThat(steps()).hasSize(4);
  }

  /** The member's etcd was not restarted, shows another certificate, or lacks a file. */
  @ParameterizedTest
  @ValueSource(strings = {"etcd 0", "no etcd", "\"served\": true", "\"changes\": []"})
  void stopsWhileAMemberHasNotTakenTheLastStep(String lacks) {
    if (lacks.startsWith("\"")) {
      hosts
          .get(2)
          .says
          .put("verify", HEALTHY.replace(lacks, lacks.replace("true", "false").replace("]", "1]")));
    } else {
      trustOfThird = lacks;
      useWhatTheSeedHas();
    }

    assertThat(changeAuthority(true)).isEqualTo(ExitCode.CHANGES_PENDING);

    assertThat(maker.next().state()).contains(State.WAITING);
    assertThat(view.said).anyMatch(said -> said.contains("x-k3s-m-3: its etcd does not use"));
  }

  /** An interrupted run may leave this behind; the next one fixes it silently. */
  @Test
  void continuesAfterRepairingAMember() {
    hosts.forEach(host -> host.says.put("trust", "etcd 0"));
    assertThat(changeAuthority(false)).isZero();
    assertThat(runs).isEqualTo(5);
    assertThat(view.said).noneMatch(said -> said.startsWith("error: "));
  }

  /**
   * A member with an old certificate would be rejected by members that only trust the new
   * authority.
   */
  @Test
  void trustsTheOldAuthorityUntilAllHostsHaveNewCertificates() {
    maker.next().advance();
    useWhatTheSeedHas();
    maker.next().advance();

    Fleet fleet = up(false, Fleet.unknown());
    assertThat(maker.next().state()).contains(State.IN_USE);
    up(false, fleet.forNextPass());
    assertThat(maker.next().state()).contains(State.ONLY_TRUSTED);
  }

  @Test
  void stopsForAMemberThatIsNotInTheSeed() {
    hosts
        .get(0)
        .says
        .put("members", "8e9e05c52164694d, started, y, https://192.168.7.19:2380, , false");
    assertThat(changeAuthority(false)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(view.said).anyMatch(s -> s.endsWith("etcdctl member remove 8e9e05c52164694d"));
  }

  @Test
  void doesNothingWithoutANextAuthority() {
    changeAuthority(false);
    view.said.clear();
    runs = 0;
    assertThat(changeAuthority(false)).isZero();
    exit = ExitCode.FAILED;
    assertThat(changeAuthority(false)).isEqualTo(ExitCode.FAILED);
    assertThat(runs).isEqualTo(2);
    assertThat(view.said).isEmpty();
  }

  @Test
  void restartsK3sBeforeEtcdUsesNewCertificates() {
    trustOfSecond = "k3s runs\nk3s-older yes";
    assertThat(changeAuthority(false)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(maker.next().state()).contains(State.TRUSTED);
    assertThat(view.said)
        .contains(Phrases.THIS_RESTARTS_K3S_ON + " x-k3s-m-2. Continue?")
        .anyMatch(said -> said.endsWith("\n  ssh root@x-k3s-m-2 rc-service k3s restart"));
    assertThat(done).noneMatch(what -> what.contains("runs restart"));

    view.yes = true;
    assertThat(changeAuthority(false)).isZero();
    assertThat(done).anyMatch(what -> what.matches("x-k3s-m-2 runs restart.*"));
  }

  @Test
  void doesNotAskWithYes() {
    trustOfSecond = "k3s runs\nk3s-older yes";
    assertThat(changeAuthority(true)).isZero();
    assertThat(view.said).noneMatch(said -> said.endsWith("?"));
  }

  @Test
  void stopsIfK3sCannotBeRestarted() {
    trustOfSecond = "k3s runs\nk3s-older yes";
    hosts.get(1).onK3s = () -> {};
    assertThat(changeAuthority(true)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(maker.next().state()).contains(State.TRUSTED);
    assertThat(view.said)
        .anyMatch(
            said ->
                said.contains("x-k3s-m-2: K3s was restarted, but its old process has not")
                    && said.contains("ssh root@x-k3s-m-2 killall k3s-server; ssh "));
  }

  /** Only the owner can know whether another client has the new files. */
  @Test
  void namesOtherClientsThatNeedTheNewAuthority() {
    trustOfSecond = "client 127.0.0.1\nclient 192.168.7.11\nclient 192.168.7.40";
    assertThat(changeAuthority(true)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(maker.next().state()).contains(State.TRUSTED);
    String next = top.resolve("seed") + "/next/";
    assertThat(view.said)
        .filteredOn(said -> said.contains("is not a member"))
        .singleElement()
        .asString()
        .startsWith("192.168.7.40 is connected")
        .contains(next + "client.pem " + next + "client-key.pem root@192.168.7.40:/etc/etcd/");

    view.yes = true;
    assertThat(changeAuthority(false)).isZero();
  }

  /** An unknown client may be the thief. */
  @Test
  void givesNothingToOtherClientsDuringALockout() throws IOException {
    Files.createDirectories(top.resolve("seed/stolen"));
    Files.writeString(top.resolve("seed/stolen/stolen.yml"), "member: \"\"\n");
    trustOfSecond = "client 192.168.7.40";

    assertThat(changeAuthority(true)).isZero();

    assertThat(view.said)
        .noneMatch(said -> said.contains("client-key.pem"))
        .anyMatch(said -> said.contains("192.168.7.40") && said.contains("give it nothing"));
  }

  @Test
  void stopsIfK3sUsesItsOwnCertificateFiles() {
    trustOfSecond = "k3s runs\nk3s-file /root/ca.pem";
    assertThat(changeAuthority(true)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(view.said).anyMatch(said -> said.contains("K3s reads /root/ca.pem"));
  }
}
