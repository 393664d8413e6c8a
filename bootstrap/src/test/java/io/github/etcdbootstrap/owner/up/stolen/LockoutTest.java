package io.github.etcdbootstrap.owner.up.stolen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.nio.file.Path;
import java.time.Duration;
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

/** Locks out the third of three members, or a laptop, after it was stolen. */
class LockoutTest {
  private static final String CA = "/var/lib/rancher/k3s/server/tls/client-ca.crt";
  private static final String TOKEN = "/var/lib/rancher/k3s/server/token";
  private static final String OLD_KEYS = "/bootstrap/ca978112ca1b"; // of the token "a"
  private static final String NEW_KEYS = "/bootstrap/3e23e8160039"; // of the token "b"

  @TempDir private Path top;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private final FakeClock clock = new FakeClock();
  private OwnersFolder folder;
  private SeedMaker maker;
  private UpSeed seed;
  private boolean yes;

  /** The number of calls to hosts after which the run is interrupted. */
  private int callsLeft = Integer.MAX_VALUE;

  @BeforeEach
  void aHealthyClusterWithK3s() {
    folder = OwnersFolder.at(top.resolve("seed").toString());
    maker =
        SeedMaker.quiet(
            folder, OwnersFolder.at(top.resolve("seed-ca").toString()), new SystemClock());
    seed = new UpSeed(folder, maker, "k3s", Optional.empty());
    List<Map.Entry<String, String>> members =
        IntStream.rangeClosed(1, 3)
            .mapToObj(number -> Map.entry("x-k3s-m-" + number, "192.168.7.1" + number))
            .toList();
    maker.make(Optional.of(NewClusterFile.of("k3s", members, Optional.empty(), Optional.empty())));
    folder.replace("k3s-token", Content.of("a\n"), Folder.Access.OWNER_ALONE);
    hosts.forEach(FakeRemote::healthy);
    String release = "release " + seed.spec().orElseThrow().version();
    hosts.forEach(host -> host.look.add(release));
    hosts.forEach(host -> host.says.put("keys", OLD_KEYS));
    hosts.forEach(host -> host.says.put(CA, "old"));
    hosts.forEach(host -> host.says.put(TOKEN, "K10x::server:a"));
    hosts.forEach(host -> host.answerAsK3s("old"));
    hosts.forEach(host -> host.onRotate = step -> rotate(host, step));
    hosts.forEach(host -> host.onK3s = () -> restart(host));
    view.yes = true;
  }

  /** The CA in K3s' datastore, which `certificate rotate-ca` replaces. */
  private String stored = "old";

  private void rotate(FakeRemote host, String step) {
    if (step.equals("token")) {
      hosts.forEach(each -> each.says.put("keys", NEW_KEYS));
      host.says.put(TOKEN, "K10x::server:b");
    } else if (step.equals("authorities")) {
      stored = "new";
    }
  }

  private void restart(FakeRemote host) {
    host.says.put(CA, stored);
    host.answerAsK3s(stored);
  }

  private UpContext hosts() {
    Content none = Content.of("");
    SuggestedCommand next = new SuggestedCommand("");
    return TestContext.of(
        seed,
        new TypedCommand(List.of(), List.of(), Duration.ZERO, next),
        null,
        new BootFiles(none, none, none, none, none),
        view,
        true);
  }

  /** Runs `up` once, and completes the change of etcd's CA as real hosts would. */
  private int up(Optional<String> stolen, int reached) {
    Fleet before = Fleet.unknown().with(FakeRemote.survey(hosts, reached));
    Fleet begun;
    try {
      begun =
          new LockOutThief(
                  hosts(),
                  stolen.map(
                      name -> name.isEmpty() ? LockoutJob.KEYS_ONLY : new LockoutJob(stolen)),
                  yes,
                  clock)
              .run(before);
    } catch (StepRefused e) {
      return ExitCode.REFUSED;
    }
    while (maker.next().state().isPresent()) {
      maker.next().advance();
    }
    return finish(begun);
  }

  private int finish(Fleet begun) {
    return new FinishLockout(
            hosts(),
            new SystemClock(),
            members -> {
              done.add("set up agents");
              return ExitCode.OK;
            })
        .run(begun)
        .exit();
  }

  private List<String> members() {
    return seed.spec().orElseThrow().members().stream().map(m -> m.name().value()).toList();
  }

  @Test
  void removesAStolenMemberAndReplacesAllKeys() {
    Content before = seed.trustedAuthorities();

    assertThat(up(Optional.of("x-k3s-m-3"), 2)).as(() -> view.said.toString()).isZero();

    assertThat(members()).containsExactly("x-k3s-m-1", "x-k3s-m-2");
    assertThat(folder.names()).noneMatch(name -> name.startsWith("x-k3s-m-3"));
    assertThat(seed.trustedAuthorities()).isNotEqualTo(before);
    assertThat(folder.read("k3s-token")).contains(Content.of("b\n"));
    assertThat(folder.read("kubeconfig").orElseThrow().text()).contains("key-data: new");
    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-1 leave",
            "x-k3s-m-1 rotate token",
            "x-k3s-m-1 k3s",
            "x-k3s-m-2 k3s",
            "x-k3s-m-1 rotate authorities",
            "x-k3s-m-1 rotate joining",
            "x-k3s-m-1 rotate pods x-k3s-m-3",
            "x-k3s-m-1 certs",
            "set up agents");
    assertThat(done.stream().map(what -> what.replaceFirst("^\\S+ ", "")))
        .as("no server starts while another one still has the API's old certificate")
        .map(what -> what.contains("runs start") ? "start" : what.replaceFirst("^rotate ", ""))
        .filteredOn(what -> what.matches("authorities|certificates|start"))
        .containsSequence("authorities", "certificates", "certificates", "start", "start");
    assertThat(done).containsSubsequence("x-k3s-m-2 k3s stop", "x-k3s-m-2 rotate certificates");
    assertThat(view.said)
        .anyMatch(said -> said.contains("its API is interrupted twice"))
        .anyMatch(said -> said.startsWith("Locked out: all 2 members"));
    assertThat(Lockout.isRunning(seed)).isFalse();
    assertThat(top.resolve("seed/stolen")).doesNotExist();
  }

  @Test
  void startsK3sAgainIfAServerCannotBePrepared() {
    hosts.get(1).onRotate =
        step -> {
          if (step.equals("certificates")) {
            throw new HostFailure("etcd gives no answer", "run `up` again");
          }
        };

    assertThatThrownBy(() -> up(Optional.of(""), 3))
        .hasMessageContaining(Phrases.ETCD_GIVES_NO_ANSWER);

    assertThat(done).filteredOn(what -> what.endsWith("k3s start")).hasSize(3);
    assertThat(Lockout.isRunning(seed)).isTrue();
  }

  @Test
  void removesTheOldPasswordsOfK3sWhenAgentsGetANewToken() {
    hosts.forEach(host -> host.says.put(TOKEN.replace("/token", "/agent-token"), "K10x::node:a"));

    assertThat(up(Optional.of(""), 3)).as(() -> view.said.toString()).isZero();

    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-1 runs reload /var/lib/rancher/k3s/server/cred/passwd k3s",
            "x-k3s-m-1 rotate token");
  }

  @Test
  void keepsAllMembersIfALaptopWasStolen() {
    assertThat(up(Optional.of(""), 3)).as(() -> view.said.toString()).isZero();

    assertThat(members()).hasSize(3);
    assertThat(done).noneMatch(what -> what.contains("leave"));
    assertThat(view.said).last().asString().contains("the old snapshots");
  }

  @Test
  void failsOrReplacesTheSameKeysOfK3sIfAQuestionFails() {
    FailingQuestions.check(() -> new FailingQuestions.Job(hosts, this::replaceKeysOfK3s));
  }

  /** Gives K3s its old keys again and replaces them. Returns the steps, and the new token. */
  private Optional<Object> replaceKeysOfK3s() {
    stored = "old";
    done.clear();
    folder.replace("k3s-token", Content.of("a\n"), Folder.Access.OWNER_ALONE);
    hosts.forEach(
        host -> host.says.putAll(Map.of("keys", OLD_KEYS, CA, "old", TOKEN, "K10x::server:a")));
    Theft theft =
        new Theft(
            true,
            Optional.empty(),
            Optional.empty(),
            OLD_KEYS,
            Content.of("old").sum().hex(),
            false);
    boolean isReplaced =
        new K3sKeys(seed, theft, view, clock.now())
            .replace(FakeRemote.reached(hosts.subList(0, 2)));
    List<String> steps =
        done.stream().filter(what -> what.matches(".* (rotate|runs) .*")).sorted().toList();
    return isReplaced ? Optional.of(List.of(steps, folder.read("k3s-token"))) : Optional.empty();
  }

  @Test
  void forgetsSpareCardsAndSaysToPrepareThemAgain() {
    SpareCards cards = new SpareCards(folder);
    cards.add(new SpareCards.Card(cards.unusedName(), "ssh-ed25519 AAAA", "0".repeat(32)));
    assertThat(up(Optional.of(""), 3)).isZero();
    assertThat(cards.all()).isEmpty();
    assertThat(view.said).last().asString().contains("prepare spare-1 again");
  }

  @Test
  void namesTheKeysOfTheOwnStore() {
    String store = "sftp:nas:/pis\nSSH_KEY=nas-key\nSSH_KNOWN_HOSTS=nas-host\n";
    folder.replace("volume-store", Content.of(store), Folder.Access.OWNER_ALONE);

    assertThat(up(Optional.of(""), 3)).isZero();

    assertThat(view.said).last().asString().contains("nas-key").doesNotContain("nas-host");
  }

  /** An agent could not join while the servers have different keys. */
  @ParameterizedTest
  @CsvSource({OLD_KEYS + ", true", NEW_KEYS + ", false"})
  void repairsAgentsMeanwhileUnlessTheKeysOfK3sAreHalfReplaced(String keys, boolean isRepaired) {
    Fleet all = Fleet.unknown().with(FakeRemote.survey(hosts, 3));
    new LockOutThief(hosts(), Optional.of(LockoutJob.KEYS_ONLY), yes, clock).run(all);
    hosts.forEach(host -> host.says.put("keys", keys));
    List<HostResult> applied =
        List.of(
            HostResult.of(all.hosts().get(0), ExitCode.OK, new Message(Message.Kind.RESULT, "")));

    int exit = finish(all.with(applied).withExit(ExitCode.FAILED));

    assertThat(exit).isNotZero();
    assertThat(done.contains("set up agents")).isEqualTo(isRepaired);
    assertThat(view.said).last().asString().startsWith("The old keys can still be used");
  }

  /** The thief can read the token of a repair as long as etcd accepts the old keys. */
  @Test
  void admitsTheRepairOfAnEndedK3sAndReplacesItsTokenToo() {
    new LockOutThief(hosts(), Optional.of(LockoutJob.KEYS_ONLY), yes, clock)
        .run(Fleet.unknown().with(FakeRemote.survey(hosts, 3)));
    assertThat(Lockout.admitsTokenRepair(seed, FakeRemote.reached(hosts))).isFalse();
    hosts.get(0).look.add("k3s-ended cred/passwd newer than datastore");
    assertThat(Lockout.admitsTokenRepair(seed, FakeRemote.reached(hosts))).isTrue();
    hosts.forEach(host -> host.says.put("keys", "/bootstrap/of-the-repair"));

    assertThat(up(Optional.empty(), 3)).isZero();
    assertThat(done).contains("x-k3s-m-1 rotate token");
  }

  @Test
  void letsEtcdBeRepairedIfTheStolenMemberCannotBeRemoved() {
    hosts.get(0).exits.put("leave", 1);
    assertThat(up(Optional.of("x-k3s-m-3"), 2)).isEqualTo(ExitCode.REFUSED);
    hosts.forEach(host -> host.look.removeIf(line -> line.startsWith("health")));

    Fleet after =
        new LockOutThief(hosts(), Optional.empty(), yes, clock)
            .run(Fleet.unknown().with(FakeRemote.survey(hosts, 2)));
    assertThat(after.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(maker.next().state()).as("no new keys while the thief is a member").isEmpty();
  }

  /** Nobody can say in advance which ssh keys were stolen. */
  @Test
  void saysThatNoSshKeyWasRemovedWithYes() {
    yes = true;
    hosts.forEach(host -> host.logins.add("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA== jan"));
    assertThat(up(Optional.of(""), 3)).isZero();
    assertThat(done).noneMatch(what -> what.contains("ssh key"));
    assertThat(view.said)
        .noneMatch(said -> said.contains("Which of them were stolen?"))
        .last()
        .asString()
        .contains("no ssh key was removed", "etcd-bootstrap cluster lock-out");
  }

  /** Interrupts the run at each call to a host in turn. A run without options continues. */
  @Test
  void continuesAfterAnyInterruption() {
    Runnable countDown =
        () -> {
          if (callsLeft-- <= 0) {
            throw new IllegalStateException("interrupted");
          }
        };
    hosts.forEach(host -> host.before = countDown);
    int calls = 0;
    boolean isDone = false;
    while (!isDone) {
      callsLeft = calls++;
      try {
        isDone = up(Lockout.isRunning(seed) ? Optional.empty() : Optional.of("x-k3s-m-3"), 2) == 0;
      } catch (IllegalStateException e) {
        assertThat(e).hasMessage("interrupted");
      }
      assertThat(calls).as("calls of a whole run").isLessThan(150);
    }

    assertThat(members()).containsExactly("x-k3s-m-1", "x-k3s-m-2");
    assertThat(done).filteredOn(what -> what.endsWith("rotate token")).hasSize(1);
    assertThat(hosts.subList(0, 2)).allMatch(host -> host.says.get(CA).equals("new"));
    assertThat(folder.read("k3s-token")).contains(Content.of("b\n"));
    assertThat(Lockout.isRunning(seed)).isFalse();
  }

  @Test
  void changesNothingUnlessTheOwnerAgrees() {
    view.yes = false;
    assertThat(up(Optional.of("x-k3s-m-3"), 2)).isEqualTo(ExitCode.REFUSED);
    assertThat(view.said).last().isEqualTo("Nothing was changed.");
    assertThat(members()).hasSize(3);
    assertThat(done).isEmpty();
    assertThat(Lockout.isRunning(seed)).isFalse();
  }

  @Test
  void takesTheNameOfAnAgentToo() {
    folder.replace("agents.yml", Content.of("pod-1: \"root@192.168.7.21\"\n"), Folder.Access.ALL);
    assertThat(StolenAgent.of(hosts(), "POD-1"))
        .isPresent()
        .get()
        .extracting("name")
        .isEqualTo("pod-1");
    assertThat(StolenAgent.of(hosts(), "x-k3s-m-3")).isEmpty();
    StolenAgent.of(hosts(), "192.168.7.21").orElseThrow().remove();
    assertThat(folder.read("agents.yml")).isEmpty();
  }

  @Test
  void takesOnePiAtATime() {
    assertThatThrownBy(
            () -> Lockout.requireOne(seed, "x-k3s-m-1", List.of(Destination.of("x-k3s-m-3"))))
        .hasMessageContaining("one Pi at a time");
    Lockout.requireOne(seed, "x-k3s-m-1", List.of(Destination.of("root@192.168.7.12")));
  }

  @Test
  void refusesToLockOutAMemberThatAnswers() {
    assertThat(up(Optional.of("192.168.7.13"), 3)).isEqualTo(ExitCode.REFUSED);
    assertThat(view.said).last().asString().contains("x-k3s-m-3 answers at 192.168.7.13");
    assertThat(done).isEmpty();
  }

  /** The stolen Pi may have been the leader. */
  @Test
  void waitsUntilTheOthersHaveElectedALeader() {
    hosts.forEach(host -> host.look.removeIf(line -> line.startsWith("health")));
    clock.after(Duration.ofSeconds(4), () -> hosts.forEach(FakeRemote::healthy));

    assertThat(up(Optional.of("x-k3s-m-3"), 2)).as(() -> view.said.toString()).isZero();
    assertThat(clock.sinceStart()).isEqualTo(Duration.ofSeconds(4));
  }

  @Test
  void refusesWithoutAMajorityUntilTheClusterIsRestored() {
    assertThat(up(Optional.of("x-k3s-m-3"), 1)).isEqualTo(ExitCode.REFUSED);
    assertThat(view.said).last().asString().contains("only 1 of 3", "cluster restore");

    String alone = "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false\n";
    hosts.get(0).says.put("members", alone);
    assertThat(up(Optional.of("x-k3s-m-3"), 1)).isZero();
  }

  @Test
  void listsTheMembersIfTheNameIsUnknown() {
    assertThatThrownBy(() -> up(Optional.of("x-k3s-m-4"), 3))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("x-k3s-m-1, x-k3s-m-2, x-k3s-m-3");
  }

  @Test
  void doesNotCallKeysUselessThatAMemberStillAccepts() {
    hosts.get(0).exits.put("certs", ExitCode.FAILED);
    hosts.get(0).says.put("certs", "x-k3s-m-2, port 2380: accepts these keys");

    assertThat(up(Optional.of(""), 3)).isEqualTo(ExitCode.FAILED);

    assertThat(view.said)
        .anyMatch(said -> said.contains("x-k3s-m-2, port 2380: accepts these keys"))
        .noneMatch(said -> said.startsWith(Phrases.LOCKED_OUT));
    assertThat(Lockout.isRunning(seed)).isTrue();
  }

  /**
   * Its own run would refuse to replace the certificates of a member that the others still need.
   */
  @Test
  void deletesTheOldCertificatesOfAStolenPiThatIsFoundAgain() {
    FakeRemote found = hosts.get(2);
    found.look.removeIf(line -> line.startsWith("health"));
    found.look.add("data /var/lib/etcd");
    found.seed.put("birth.yml", folder.read("birth.yml").orElseThrow());
    found.says.put("/etc/etcd/ca.pem", "an earlier CA");
    String listed = "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false\n";

    AdmitReturnedHosts step = new AdmitReturnedHosts(seed, view, new SuggestedCommand(""));
    Fleet fleet = Fleet.unknown().with(FakeRemote.survey(hosts, 3));

    hosts.get(0).says.put("members", listed + listed.replace("1,", "3,").replace("m-1", "m-3"));
    step.run(fleet);
    assertThat(done).as("a member that only missed a step").isEmpty();

    hosts.get(0).says.put("members", listed);
    assertThat(step.plan(fleet).lines()).hasSize(1);
    step.run(fleet);
    assertThat(done).containsExactly("x-k3s-m-3 forget its keys");
    assertThat(view.said).last().asString().contains("gets new keys");

    found.look.add("k3s-runs yes");
    step.run(Fleet.unknown().with(FakeRemote.survey(hosts, 3)));
    assertThat(view.said).last().asString().contains("K3s was removed with its old keys");
  }

  /** A thief who has the laptop may also have the files for the next CA. */
  @Test
  void refusesANextAuthorityFromBeforeTheTheft() {
    maker.makeNext();
    assertThatThrownBy(() -> up(Optional.of(""), 3)).hasMessageContaining("seed/next has a new CA");
    assertThat(seed.spec().orElseThrow().members()).extracting(Member::name).hasSize(3);
  }
}
