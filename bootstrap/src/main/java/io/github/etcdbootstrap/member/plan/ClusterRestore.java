package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.membership.RestoreCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores a lost cluster on this host, from the host's own data or from a snapshot: {@link
 * #choose} finds the data, {@link #begin} restores it. Once the seed has the birth of the restored
 * cluster, any run does the rest.
 */
public final class ClusterRestore {
  private static final String K3S = "k3s";

  private static final Duration UNTIL_LOG_IS_READ = Duration.ofMinutes(5);
  private static final Duration STEP = Duration.ofSeconds(1);

  /**
   * The number of steps without progress after which etcd has read its log. It writes to its
   * database ten times a second.
   */
  private static final int QUIET_STEPS = 2;

  private final World world;
  private final NodeConfig config;
  private final Session session;
  private final LostMembers lost;
  private final OtherVoters others;

  /** The reasons why newer data could not be used. */
  private final List<String> notes = new ArrayList<>();

  private boolean stopped;
  private Optional<HostPath> namedFile = Optional.empty();

  /**
   * Prepares a restore.
   *
   * @param inCopies the members in this card's copies of cluster.yml
   */
  public ClusterRestore(Session session, LostMembers lost, List<Member> inCopies) {
    this.session = session;
    this.world = session.world();
    this.config = session.config();
    this.lost = lost;
    this.others = new OtherVoters(session, lost, inCopies);
  }

  public OtherVoters others() {
    return others;
  }

  /**
   * The data from which the cluster is restored.
   *
   * @param own whether it is this host's own data, and not a snapshot
   * @param when the time of its last change, if that is known
   * @param notes the reasons why no newer data is used
   */
  public record Source(
      HostPath database,
      boolean own,
      Optional<Instant> when,
      DatabaseContent content,
      List<String> notes) {}

  /**
   * Chooses the data to restore; empty if it is already restored, and any run can do the rest.
   *
   * @param file the file that the user has named; otherwise the newest data on this host is chosen
   * @throws RefusedChange if the cluster must not be restored, or there is no data to restore
   */
  public Optional<Source> choose(Optional<HostPath> file) {
    session.plan();
    if (RestoreCheck.mayBeStarting(session.facts(), config)) {
      new HealthCheck(world, config, true).await();
      session.plan();
    }
    if (isBegun()) {
      return Optional.empty();
    }
    namedFile = file;
    others.update();
    lost.requireAmong(others.all());
    if (file.isEmpty()) {
      refuse(new RenumberedRestore(world, session.facts(), config, lost).refusal());
    }
    refuse();
    file.ifPresent(named -> requireFit(named, world.host().databaseState(named)));
    // Restoring needs programs and accounts, which a new card does not have yet.
    Convergence hostOnly = new Convergence(world, () -> session.planHostOnly(file.isPresent()));
    refuse(hostOnly.run().last().refusal());
    if (file.isPresent()) {
      return Optional.of(snapshot(file.get()));
    }
    Optional<Source> own = own();
    return isBegun() ? Optional.empty() : own.or(() -> Optional.of(newestSnapshot()));
  }

  private boolean isBegun() {
    return RestoreCheck.isBegun(session.facts(), config)
        && (session.facts().data().restoredCluster().isPresent()
            || world.cluster().members().filter(l -> l.members().size() == 1).isPresent());
  }

  private void refuse() {
    refuse(RestoreCheck.refusal(session.facts(), config));
    others.update();
    refuse(others.refusal(namedFile));
  }

  private static void refuse(Optional<Refusal> refusal) {
    if (refusal.isPresent()) {
      throw new RefusedChange(refusal.get());
    }
  }

  /**
   * Returns this host's own data. Some of it may only be in etcd's log: so etcd is started to read
   * that into its database, and then stopped.
   */
  private Optional<Source> own() {
    if (!isOwn()) {
      return Optional.empty();
    }
    Optional<Instant> when = EtcdLog.leaderLost(world.host());
    if (!world.host().isRunning(Layout.SERVICE)) {
      session.apply(new ServiceChange.StartService(Layout.SERVICE));
    }
    boolean read = awaitLog();
    session.plan();
    if (isBegun()) {
      return Optional.empty();
    }
    refuse();
    stopped = true;
    session.apply(new ServiceChange.StopService(Layout.SERVICE, "its data must be read"));
    if (!isOwn()) {
      return Optional.empty();
    } else if (!read) {
      notes.add("etcd could not read its own log: see " + Layout.BOTH_LOGS);
      return Optional.empty();
    }
    HostPath database = Layout.database(config.dataDir());
    try {
      DatabaseContent content = DatabaseContent.read(world.host(), "database", database);
      requireFit(database, content.state());
      return Optional.of(new Source(database, true, when.or(content::when), content, notes));
    } catch (HostFailure e) {
      notes.add(e.problem().cause());
      return Optional.empty();
    }
  }

  private boolean isOwn() {
    Data data = session.facts().data();
    Optional<EtcdId> halfReplacedBirth =
        session.facts().seed().halfReplacedBirth().map(Birth::clusterId);
    if (data.kind() == Data.Kind.VALID
        || data.kind() == Data.Kind.EARLIER
            && halfReplacedBirth.isPresent()
            && data.cluster().equals(halfReplacedBirth)) {
      return true;
    }
    notes.add(
        data.hasWal()
            ? "the data in %s cannot be used: %s"
                .formatted(config.dataDir(), data.damage().orElse("it is " + data.kind()))
            : "there is no data in " + config.dataDir());
    return false;
  }

  /** Waits until etcd has applied its whole log. Returns false if it cannot. */
  private boolean awaitLog() {
    Deadline deadline = Deadline.in(world.clock(), UNTIL_LOG_IS_READ);
    long last = 0;
    int quiet = 0;
    while (quiet < QUIET_STEPS) {
      if (deadline.isOver() || EtcdLog.of(world.host()).corrupt().isPresent()) {
        return false;
      }
      world.report().waiting("for etcd to read its log", deadline);
      world.clock().sleep(STEP);
      long applied = world.cluster().ownProgress().applied();
      quiet = applied > 0 && applied == last ? quiet + 1 : 0;
      last = applied;
    }
    return true;
  }

  private Source snapshot(HostPath file) {
    DatabaseContent content = DatabaseContent.ofSnapshot(world.host(), file);
    requireFit(file, content.state());
    return new Source(file, false, content.when(), content, List.copyOf(notes));
  }

  /**
   * Refuses a database that does not fit the cluster's settings. An older snapshot might fit, but
   * changing a line in a file costs the user less than losing data.
   */
  private void requireFit(HostPath file, DatabaseState state) {
    state
        .obstacle(file.value(), config.spec().version(), config.quota())
        .ifPresent(
            problem -> {
              throw givenUp(problem.cause(), problem.remedy());
            });
  }

  /** Returns the newest intact snapshot, unless another member is up: that one has newer data. */
  private Source newestSnapshot() {
    List<Member> up = RestoreCheck.running(session.facts(), config);
    if (!up.isEmpty()) {
      String name = up.get(0).name().value();
      throw givenUp(
          "this host's own data cannot be used, but %s is up and has newer data than a snapshot"
              .formatted(name),
          Remedy.on(name, "restore"),
          Remedy.when(
              "or, if its data cannot be used either, ",
              "here: %s",
              Remedy.program("restore FILE")));
    }
    for (SavedSnapshot saved : SavedSnapshot.all(world.host())) {
      try {
        return snapshot(saved.file());
      } catch (HostFailure e) {
        notes.add(e.problem().cause());
      }
    }
    throw givenUp(
        "there is no data on this host from which the cluster can be restored",
        Remedy.of(
            "run %s on a host that has data, or a snapshot (`%s` shows them)",
            Remedy.program("restore"), Remedy.program("snapshot list")),
        Remedy.program("restore FILE").after("or name a file: "));
  }

  private RefusedChange givenUp(String why, Remedy... ways) {
    giveUp();
    return new RefusedChange(Refusal.stands(why, notes, ways));
  }

  /** Starts etcd again if this run has stopped it, because nothing is restored. */
  public void giveUp() {
    if (stopped) {
      session.apply(new ServiceChange.StartService(Layout.SERVICE));
    }
  }

  /** Restores the data, and writes the birth of the restored cluster into the seed. */
  public void begin(Source source) {
    session.plan();
    refuse();
    long bytes = world.host().lastWrite(source.database()).map(Host.LastWrite::bytes).orElse(0L);
    DiskSpace.require(
        world.host().mount(config.dataDir()),
        Layout.ROOM_FOR_WAL + bytes,
        "to restore %s in %s".formatted(source.database(), config.dataDir()),
        session.facts().data().waysToMakeRoom());
    if (world.host().isRunning(K3S)) {
      session.apply(new ServiceChange.StopService(K3S, "the data that it uses is replaced"));
    }
    Facts facts = session.facts();
    Birth birth = birth(facts.draws());
    HostPath restored = Layout.restored(config.dataDir());
    session.apply(new FileChange.RestoreDatabase(source.database(), birth, restored));
    Optional<String> old =
        facts.seed().birth().map(there -> "birth-%s.yml".formatted(facts.draws().stamp()));
    session.apply(new FirstStartChange.ReplaceBirth(facts.seed().place(), old, birth));
    if (bytes > config.quota() / 10 * 9) {
      session.apply(Defragmentation.ASK);
    }
  }

  /**
   * Returns the birth of the restored cluster. It counts as observed, because its member has data
   * from the start: nobody can found this cluster without data.
   */
  private Birth birth(Facts.Draws draws) {
    Birth drawn =
        Birth.of(
            config.spec().cluster() + "-" + draws.tokenSuffix(),
            List.of(new Birth.Named(config.self().name(), config.spec().peerUrl(config.self()))),
            draws.when(),
            config.self().name().value());
    return Birth.observed(
        drawn.token(), drawn.founders(), drawn.clusterId(), drawn.when(), drawn.by());
  }
}
