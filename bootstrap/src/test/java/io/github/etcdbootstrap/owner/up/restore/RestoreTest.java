package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.TemporaryFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which restores need a confirmation, and which data is chosen. */
class RestoreTest {
  private static final Instant NOW = Instant.parse("2026-12-22T01:00:00Z");
  private static final SuggestedCommand NEXT = new SuggestedCommand("", "");
  private static final RestoreChoice.Source YESTERDAY =
      new RestoreChoice.Source(
          "x.db", false, Optional.of(Instant.parse("2026-12-21T16:00:00Z")), Optional.empty());
  private static final Optional<String> NEWEST = Optional.of("");
  private static final Optional<String> PLAIN = Optional.empty();
  private static final String DATA = "data /var/lib/etcd/member/wal/0.wal";

  @TempDir private Path folder;
  private final RecordedProgress progress = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, new ArrayList<>());
  private final ClusterSpec spec = ExampleCluster.spec();
  private final Birth birth = Birth.of(spec, "old", "2026-12-01T00:00:00Z", "x-k3s-m-1");
  private final List<String> gone = new ArrayList<>();
  private OwnersFolder seed;

  @BeforeEach
  void prepareSeed() throws IOException {
    seed = OwnersFolder.at(folder.toString());
    Files.writeString(
        folder.resolve("cluster.yml"),
        "cluster: k3s-edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12, "
            + "x-k3s-m-3: 192.168.7.13}\n");
    seed.replace(Birth.FILE, birth.toContent(), Folder.Access.ALL);
  }

  private Fleet fleet() {
    return Fleet.unknown().with(survey(3));
  }

  private HostSurvey survey(int reached) {
    return FakeRemote.survey(hosts, reached);
  }

  private boolean isConfirmed(
      HostSurvey survey, RestoreChoice.Source source, boolean yes, boolean terminal) {
    SilentMembers silent = SilentMembers.of(spec, survey, gone);
    return new RestoreQuestion(spec, survey, silent, "x.db", source, false, NEXT, NOW)
        .isConfirmed(progress, yes, terminal);
  }

  private List<String> said() {
    List<String> said = List.copyOf(progress.said);
    progress.said.clear();
    return said;
  }

  @Test
  void asksForTheNameOfARunningClusterEvenWithYes() {
    hosts.forEach(FakeRemote::healthy);
    assertThat(isConfirmed(survey(3), YESTERDAY, true, false)).isFalse();
    assertThat(said())
        .first()
        .asString()
        .startsWith(
            "The etcd cluster \"k3s-edge\" is running. This restores the state of 21 December, ")
        .endsWith("; everything written in the 9 hours since is lost.");

    assertThat(isConfirmed(survey(3), YESTERDAY, true, true)).isFalse();
    assertThat(said()).contains("To continue, type the name of the cluster, k3s-edge:");
    progress.yes = true;
    assertThat(isConfirmed(survey(3), YESTERDAY, false, true)).isFalse();
    progress.typed = "k3s-edge";
    assertThat(isConfirmed(survey(3), YESTERDAY, false, true)).isTrue();
  }

  @Test
  void asksForTheNameIfTheOtherHostsMayRunTheCluster() {
    assertThat(isConfirmed(survey(1), YESTERDAY, true, false)).isFalse();
    assertThat(String.join("\n", said()))
        .contains("x-k3s-m-2, x-k3s-m-3 cannot be reached")
        .endsWith("etcd-bootstrap cluster restore x.db --gone x-k3s-m-2 --gone x-k3s-m-3 --yes");
    gone.addAll(List.of("x-k3s-m-2", "x-k3s-m-3"));
    assertThat(isConfirmed(survey(1), YESTERDAY, true, false)).isTrue();
    assertThat(isConfirmed(survey(3), YESTERDAY, true, false))
        .as("all hosts have new cards")
        .isTrue();
    assertThat(isConfirmed(survey(3), YESTERDAY, false, false)).isFalse();
  }

  @Test
  void refusesToRestoreFromOneHostIfAMajorityHasItsData() {
    hosts.forEach(host -> host.look.add(DATA));
    RestoreChoice.Source own =
        new RestoreChoice.Source("x-k3s-m-1", true, Optional.empty(), Optional.empty());
    assertThat(isConfirmed(survey(3), own, true, true)).isFalse();
    assertThat(said().get(0))
        .contains("a majority of the members has its data", "etcd-bootstrap up");
  }

  private OwnersFolder snapshots() {
    return OwnersFolder.at(folder.resolve("snapshots").toString());
  }

  private SeedSnapshots here() {
    return new SeedSnapshots(seed);
  }

  private UpSeed upSeed() {
    return new UpSeed(seed, null, "k3s", Optional.empty());
  }

  private RestoreDecision decision(Optional<String> typed) {
    return new RestoreDecision(upSeed(), snapshots(), progress, NEXT, NOW, typed);
  }

  /** Returns the decision after the questions that an `up` asks. */
  private RestoreDecision decided(Optional<String> typed, HostSurvey survey, boolean terminal) {
    confirmed(typed, survey, terminal);
    return decision(typed);
  }

  /** Returns the data that an `up` restores after these questions. */
  private Optional<SeedChanges.Data> confirmed(
      Optional<String> typed, HostSurvey survey, boolean terminal) {
    RestoreDecision decision = decision(typed);
    decision.note();
    decision.judge(survey.hosts());
    return decision.isWanted(survey.hosts())
        ? decision
            .confirm(survey, spec, SeedChanges.NONE, gone, true, terminal)
            .flatMap(SeedChanges::restored)
        : Optional.empty();
  }

  private Optional<PendingRestore> pending() {
    return PendingRestore.read(snapshots());
  }

  /** Saves a pending restore, as an interrupted run leaves it. */
  private void savePending(Stage stage) {
    snapshots().make(Folder.Access.OWNER_ALONE);
    new PendingRestore(birth.token(), "x.db", false, "", stage).write(snapshots());
  }

  /** Changes the seed as if one host had started the cluster from the backup. */
  private void startFromBackup() {
    seed.replace(Birth.FILE, restored().toContent(), Folder.Access.ALL);
  }

  private Birth restored() {
    List<Founder> first = List.of(birth.founders().get(0));
    return Birth.observed("new", first, birth.clusterId(), "2026-12-22T00:57:00Z", "x");
  }

  private void saveMark() {
    Mark.Details details =
        new Mark.Details(birth.token(), birth.clusterId(), "card", "2026-12-01T00:00:00Z");
    Founder first = birth.founders().get(0);
    Mark mark = Mark.of(first.name().value(), first.id(), Mark.State.STARTED, details);
    seed.asSeed().put(Seed.MARKS + "/" + mark.fileName(), mark.toContent());
  }

  private void saveSnapshot(String name) throws IOException {
    snapshots().make(Folder.Access.OWNER_ALONE);
    Files.write(folder.resolve("snapshots").resolve(name), TestDatabase.snapshot());
  }

  /** A new cluster has no snapshot yet. */
  @Test
  void usesTheRemainingDataIfThereIsNoSnapshot() {
    hosts.get(1).look.add(DATA);
    assertThat(confirmed(NEWEST, survey(3), false).orElseThrow().from()).isEqualTo("x-k3s-m-2");
  }

  /** The third Pi has the newest data, and its cable is out. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotChooseDataByItselfWhileAMemberIsSilent(boolean hasSurvivor) throws IOException {
    saveMark();
    saveSnapshot("saved-20261221T160000Z.db");
    if (hasSurvivor) {
      hosts.get(0).look.add(DATA);
    }

    assertThat(confirmed(NEWEST, survey(2), false)).isEmpty();
    List<String> said = said();
    assertThat(said.get(0))
        .isEqualTo("x-k3s-m-3 does not answer, and may have newer data (is off)");
    assertThat(said.get(2))
        .contains("--yes is not enough while x-k3s-m-3 may have newer data")
        .contains("gone for good: etcd-bootstrap cluster restore --gone x-k3s-m-3 --yes\n");
    assertThat(pending()).isEmpty();

    assertThat(confirmed(NEWEST, survey(2), true)).as("the owner says no").isEmpty();
    progress.yes = true;
    assertThat(confirmed(NEWEST, survey(2), true)).isPresent();
    assertThat(confirmed(Optional.of("saved-20261221T160000Z.db"), survey(2), false)).isPresent();
    gone.add("x-k3s-m-2");
    assertThat(confirmed(NEWEST, survey(2), false)).as("another member is silent").isEmpty();
    gone.add(hasSurvivor ? "X-K3S-M-3" : "root@192.168.7.13");
    assertThat(confirmed(NEWEST, survey(2), false)).isPresent();
  }

  @Test
  void namesTheSilentMemberIfThereIsNoOtherData() {
    saveMark();
    assertThat(confirmed(NEWEST, survey(2), true)).isEmpty();
    assertThat(said().get(1))
        .startsWith("refused: only x-k3s-m-3 can have the data")
        .contains("switch on and connect x-k3s-m-3");
  }

  @Test
  void rejectsAGoneHostThatIsNoMember() {
    gone.add("x-k3s-m-9");
    assertThatThrownBy(() -> confirmed(NEWEST, survey(2), false))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--gone x-k3s-m-9: this is not a member of k3s-edge");
  }

  @Test
  void dropsAPendingRestoreWhileTheClusterRuns() {
    savePending(Stage.CONFIRMED);
    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts()))
        .as("the restore continues while no member runs")
        .isTrue();
    assertThat(said().get(0)).contains("x.db", "To cancel the restore: rm " + snapshots().place());

    hosts.forEach(FakeRemote::healthy);
    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).isEmpty();
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("Nothing was restored: k3s-edge runs")
        .endsWith("To restore it after all: etcd-bootstrap cluster restore x.db");
  }

  @Test
  void continuesAStartedRestoreWithoutAQuestion() {
    savePending(Stage.CONFIRMED);
    startFromBackup();
    hosts.get(0).healthy().look.add(DATA);
    assertThat(confirmed(NEWEST, survey(3), false)).isEmpty();
    assertThat(said()).containsExactly("Continuing to restore x.db");
    Restore restore = new Restore(here(), upSeed().history(), spec, progress, NOW);
    assertThat(restore.run(survey(3).hosts(), List::of).hosts()).hasSize(3);
  }

  /** The host finishes its `restore` even if `up` ends before that, and only the host knows. */
  @Test
  void noticesARestoreThatAHostFinishedAfterAnInterruption() {
    savePending(Stage.CONFIRMED);
    FakeRemote first = hosts.get(0).healthy();
    first.look.add("file birth.yml");
    restored().toContent().text().lines().forEach(line -> first.look.add("line " + line));
    first.look.add("earlier " + birth.token());

    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).as("other hosts still have to join").isPresent();
    assertThat(confirmed(Optional.of("x.db"), survey(3), true))
        .as("nothing is restored twice")
        .isEmpty();
    assertThat(said()).containsExactly("Continuing to restore x.db");
  }

  /** All cards may fail again before every host has joined. */
  @Test
  void startsANewRestoreIfAllDataIsLostAgain() throws IOException {
    savePending(Stage.CONFIRMED);
    startFromBackup();
    saveSnapshot("saved-20261222T003000Z.db");
    assertThat(confirmed(NEWEST, survey(3), false).orElseThrow().from())
        .endsWith("saved-20261222T003000Z.db");
  }

  /** An owner may repeat the last command of the shell once the missing host is on again. */
  @Test
  void doesNotRepeatAFinishedRestoreByAccident() throws IOException {
    saveSnapshot("x.db");
    savePending(Stage.RESTORED);
    startFromBackup();
    hosts.forEach(FakeRemote::healthy);
    for (Optional<String> typed : List.of(NEWEST, Optional.of("x.db"))) {
      for (boolean terminal : List.of(true, false)) {
        assertThat(confirmed(typed, survey(3), terminal)).isEmpty();
        assertThat(said())
            .first()
            .asString()
            .startsWith("k3s-edge was already restored from x.db on 22 December, ")
            .endsWith("and has been in use since.");
      }
    }
    progress.typed = "k3s-edge";
    assertThat(confirmed(Optional.of("x.db"), survey(3), true)).isPresent();
  }

  /** A laptop on another network reaches no host, and `up` names each of them. */
  @Test
  void keepsAPendingRestoreUntilAHostIsReached() {
    for (Stage stage : Stage.values()) {
      savePending(stage);
      decided(NEWEST, survey(0), true);
      new RestoreFinisher(upSeed(), spec, progress, NEXT)
          .tell(List.of(), survey(0).missing(), true, NOW);
      assertThat(pending()).isPresent();
    }
  }

  /** The next `up` would start an empty cluster if the request were forgotten. */
  @Test
  void keepsARequestForNewCardsUntilItIsCancelled() throws IOException {
    Optional<String> typed = Optional.of("none.db");
    assertThatThrownBy(() -> decided(typed, survey(3), false)).isInstanceOf(BadInput.class);
    assertThatThrownBy(() -> decided(PLAIN, survey(3), false)).isInstanceOf(BadInput.class);
    assertThat(said().get(0)).contains("none.db", "To cancel the restore: rm ");

    saveSnapshot("none.db");
    assertThat(confirmed(PLAIN, survey(3), false)).isPresent();
    assertThat(said().get(1))
        .startsWith("The etcd cluster \"k3s-edge\" starts with the state in none.db");
    Files.delete(folder.resolve("snapshots/restore.yml"));
    assertThat(decided(PLAIN, survey(3), false).isWanted(survey(3).hosts())).isFalse();

    Files.delete(folder.resolve("snapshots/none.db"));
    assertThatThrownBy(() -> decided(NEWEST, survey(3), false))
        .hasMessageContaining("there is no snapshot in ");
    assertThat(pending()).as("a restore without a snapshot is not kept").isEmpty();
  }

  /** Nobody has confirmed the restore, and a repair must not wait for it. */
  @Test
  void dropsAnUnconfirmedRequestForAnExistingCluster() {
    saveMark();
    savePending(Stage.TYPED);
    assertThat(decided(PLAIN, survey(3), false).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).isEmpty();
    assertThat(said()).isEmpty();
  }

  @Test
  void installsANewerEtcdIfNoDataCanBeLost() throws IOException {
    saveSnapshot("k.db");
    Files.write(folder.resolve("snapshots/k.db"), TestDatabase.snapshotOf("3.6.0"));
    decided(Optional.of("k.db"), survey(3), false);
    assertThat(said().get(0))
        .matches(
            "k.db was written by etcd 3.6, which etcd 3.5.2 cannot read, so k3s-edge gets etcd"
                + " 3\\.6\\.[1-9]\\d*");

    hosts.get(0).look.add(DATA);
    assertThat(confirmed(Optional.of("k.db"), survey(3), false)).isEmpty();
    assertThat(said().get(0))
        .startsWith("refused: k.db was written by etcd 3.6, which etcd 3.5.2 cannot read")
        .containsPattern("do: .*: etcd-bootstrap cluster restore k\\.db --etcd 3\\.6\\.\\d+");
  }

  /** There is no cluster.yml yet in which the owner could set the quota. */
  @Test
  void setsTheQuotaOfANewClusterForLargeData() throws IOException {
    saveSnapshot("k.db");
    Files.write(folder.resolve("snapshots/k.db"), TestDatabase.snapshotOf("3.6.0"));
    Files.writeString(folder.resolve("conf.yml.in"), "quota-backend-bytes: 1000\n");
    Files.delete(folder.resolve("cluster.yml"));
    decided(Optional.of("k.db"), survey(3), false);
    assertThat(said())
        .contains("k.db is larger than a new cluster accepts, so k3s-edge gets a quota of 1 GB");

    Content inventory = Content.of("cluster: k3s-edge\nmembers: {x-k3s-m-1: 192.168.7.11}\n");
    PreflightResult check = new PreflightResult(survey(3), Optional.of(inventory), List.of());
    assertThat(
            NodeConfig.quota(upSeed().plannedSpec(check, SeedChanges.NONE.withQuota(4)).tuning()))
        .isEqualTo(4L << 30);
  }

  @Test
  void saysHowToContinueIfNothingIsLeft() throws IOException {
    saveMark();
    assertThat(confirmed(NEWEST, survey(3), false)).isEmpty();
    String refusal = said().get(0);
    assertThat(refusal)
        .startsWith("refused: nothing is left of k3s-edge: all cards are new, and there is no ")
        .contains("  do: start an empty cluster: mv " + folder + "/birth.yml ")
        .contains(" && etcd-bootstrap up\n");
    assertThat(pending()).isEmpty();
    LostClusterAdvice out = new LostClusterAdvice(upSeed(), NEXT, NOW);
    assertThat(out.forNewCards(survey(3))).isEqualTo(out.withoutSnapshot(survey(3))).isPresent();
    assertThat(out.forNewCards(survey(2))).as("the third host may still have its data").isEmpty();

    saveSnapshot("saved-20261221T160000Z.db");
    assertThat(out.forNewCards(survey(3)).orElseThrow().commands())
        .singleElement()
        .asString()
        .matches("restore the state of 2\\d .*, 9 hours ago: etcd-bootstrap cluster restore");
    hosts.get(0).look.add(DATA);
    assertThat(out.forNewCards(survey(3))).isEmpty();
  }

  /** A host that was off for weeks has older data than the newest snapshot. */
  @Test
  void choosesTheNewestDataOfHostsAndSnapshots() throws IOException {
    SeedSnapshots here = here();
    String stem = "scheduled-20261221T160000Z";
    saveSnapshot(stem + ".db");
    here.save(stem + SeedSnapshots.BIRTH, birth.toContent().text());
    here.save(stem + SeedSnapshots.REVISION, "700");
    RestoreChoice choice = new RestoreChoice(here, snapshots(), NEXT, NOW);
    List<String> left = hosts.get(2).look;
    left.add(DATA);
    for (String revision : List.of("700", "1.2e+07", "")) {
      left.add(0, "etcd_debugging_mvcc_current_revision " + revision);
      assertThat(choice.of("", survey(3).hosts()).from()).isEqualTo("x-k3s-m-3");
      left.remove(0);
    }
    left.add("etcd_debugging_mvcc_current_revision 699");
    assertThat(choice.of("", survey(3).hosts()).from()).endsWith(stem + ".db");
  }

  /** `snapshot list` prints file names without a folder. */
  @Test
  void findsASnapshotByNameOnTheHosts() {
    hosts.get(2).healthy().look.add("snapshot saved-20261220T160000Z.db 9 no 7 edge");
    hosts
        .get(2)
        .files
        .put("/var/lib/etcd-bootstrap/snapshots/saved-20261220T160000Z.db", new byte[] {1});
    assertThatThrownBy(
            () -> decision(Optional.of("saved-20261220T160000Z.db")).plan(fleet(), spec, gone))
        .hasMessageContaining("fetched.db is not an etcd database");
    assertThatThrownBy(() -> decision(Optional.of("x/saved-1.db")).plan(fleet(), spec, gone))
        .hasMessageContaining("x/saved-1.db: there is no such file here or on a host");
  }

  /** The data of a pending restore is kept as well. */
  @Test
  void planChangesNothing() throws IOException {
    savePending(Stage.CONFIRMED);
    saveSnapshot(PendingRestore.DATABASE);
    saveSnapshot("other.db");
    try (TemporaryFolder work = new TemporaryFolder()) {
      RestoreDecision decision =
          new RestoreDecision(
              upSeed(), work.folder(), progress, NEXT, NOW, Optional.of("other.db"));
      decision.read();
      Plan plan = decision.plan(fleet(), spec, gone);
      assertThat(plan.exit()).isEqualTo(ExitCode.CHANGES_PENDING);
      assertThat(plan.lines().get(0)).contains("starts with the state in other.db");
    }
    assertThat(pending().orElseThrow().from()).isEqualTo("x.db");
    assertThat(snapshots().names()).contains(PendingRestore.DATABASE);
  }

  /** The third host was off during the restore, and runs alone until it joins. */
  @Test
  void keepsTheNewEtcdWhenAHostWithAnOlderOneComesBack() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yml"), "etcd: {version: 3.6.14}\n", StandardOpenOption.APPEND);
    startFromBackup();
    for (FakeRemote host : hosts) {
      boolean wasOff = host == hosts.get(2);
      String version = wasOff ? "3.5.2" : "3.6.14";
      host.look.add("etcd_server_version{server_version=\"%s\"} 1".formatted(version));
      host.seed.put(Birth.FILE, wasOff ? birth.toContent() : seed.read(Birth.FILE).orElseThrow());
    }
    assertThat(upSeed().etcd().path(survey(3).hosts(), SeedChanges.NONE).steps()).isEmpty();
  }
}
