package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed with a birth, three simulated hosts, and the questions that `up` asks before a restore.
 */
abstract class RestoreDecisionFixture {
  static final Instant NOW = Instant.parse("2026-12-22T01:00:00Z");
  static final UnfinishedCommand NEXT = UnfinishedCommand.NONE;
  static final Optional<String> NEWEST = Optional.of("");
  static final Optional<String> PLAIN = Optional.empty();
  static final String DATA = "data /var/lib/etcd/member/wal/0.wal";

  @TempDir Path folder;
  final RecordedProgress progress = new RecordedProgress();
  final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);
  final ClusterSpec spec = ExampleCluster.spec();
  final Birth birth = Birth.of(spec, "old", "2026-12-01T00:00:00Z", "x-k3s-m-1");
  final List<String> gone = new ArrayList<>();
  OwnersFolder seed;

  @BeforeEach
  void prepareSeed() throws IOException {
    seed = OwnersFolder.at(folder.toString());
    Files.writeString(
        folder.resolve("cluster.yml"),
        "cluster: k3s-edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12, "
            + "x-k3s-m-3: 192.168.7.13}\n");
    seed.replace(Birth.FILE, birth.toContent(), Folder.Access.ALL);
  }

  HostSurvey survey(int reached) {
    return ReachedHosts.survey(hosts, reached);
  }

  List<String> said() {
    List<String> said = List.copyOf(progress.said);
    progress.said.clear();
    return said;
  }

  OwnersFolder snapshots() {
    return OwnersFolder.at(folder.resolve("snapshots").toString());
  }

  SeedSnapshots here() {
    return new SeedSnapshots(seed);
  }

  UpSeed upSeed() {
    return new UpSeed(seed, null, "k3s", Optional.empty());
  }

  RestoreDecision decision(Optional<String> typed) {
    return new RestoreDecision(upSeed(), snapshots(), progress, NEXT, NOW, typed.map(this::job));
  }

  private RestoreJob job(String file) {
    return new RestoreJob(file.isEmpty() ? Optional.empty() : Optional.of(file), gone);
  }

  /** Returns the decision after the questions that an `up` asks. */
  RestoreDecision decided(Optional<String> typed, HostSurvey survey, boolean terminal) {
    confirmed(typed, survey, terminal);
    return decision(typed);
  }

  /** Returns the data that an `up` restores after these questions. */
  Optional<SeedChanges.Data> confirmed(
      Optional<String> typed, HostSurvey survey, boolean terminal) {
    RestoreDecision decision = decision(typed);
    decision.note();
    decision.judge(survey.hosts());
    progress.terminal = terminal;
    FleetStep step =
        fleet ->
            decision.isWanted(fleet.hosts()) ? decision.changes(fleet, spec, true) : Changes.NONE;
    Fleet after =
        StepExecutor.run(
            List.of(io.github.etcdbootstrap.owner.up.step.Stage.essential(step)),
            Fleet.unknown().with(survey),
            progress);
    return after.changes().restored().filter(any -> after.failures().isEmpty());
  }

  Optional<PendingRestore> pending() {
    return PendingRestore.read(snapshots());
  }

  /** Saves a pending restore, as an interrupted run leaves it. */
  void savePending(Stage stage) {
    snapshots().make(Folder.Access.OWNER_ALONE);
    new PendingRestore(birth.token(), "x.db", false, "", stage, List.of()).write(snapshots());
  }

  /** Changes the seed as if one host had started the cluster from the backup. */
  void startFromBackup() {
    seed.replace(Birth.FILE, restored().toContent(), Folder.Access.ALL);
  }

  Birth restored() {
    List<Founder> first = List.of(birth.founders().get(0));
    return Birth.observed("new", first, birth.clusterId(), "2026-12-22T00:57:00Z", "x");
  }

  void saveMark() {
    Mark.Details details =
        new Mark.Details(birth.token(), birth.clusterId(), "card", "2026-12-01T00:00:00Z");
    Founder first = birth.founders().get(0);
    Mark mark = Mark.of(first.name().value(), first.id(), Mark.State.STARTED, details);
    seed.asSeed().put(Seed.MARKS + "/" + mark.fileName(), mark.toContent());
  }

  void saveSnapshot(String name) throws IOException {
    snapshots().make(Folder.Access.OWNER_ALONE);
    Files.write(folder.resolve("snapshots").resolve(name), TestDatabase.snapshot());
  }
}
