package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.ServiceFiles;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.facts.Alarm;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Observer;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.facts.Voters;
import io.github.etcdbootstrap.member.membership.Evidence;
import io.github.etcdbootstrap.member.membership.TwoClusters;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import io.github.etcdbootstrap.member.quorum.AlarmSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * One run of a command on this host: its configuration, its connections to the host and the
 * cluster, and the facts that were observed last.
 */
public final class Session {
  private final World world;
  private final NodeConfig config;
  private final Remarks remarks;
  private final VersionNotes versionNotes;
  private final Observer observer;
  private final ServiceFiles serviceFiles;
  private Facts facts;
  private boolean hasSeedPassed;

  /**
   * @param versionNotes known problems of the etcd version that the seed names
   */
  public Session(
      World world,
      NodeConfig config,
      ServiceFiles serviceFiles,
      Remarks remarks,
      VersionNotes versionNotes,
      RunOptions options) {
    this.world = world;
    this.config = config;
    this.remarks = remarks;
    this.versionNotes = versionNotes;
    this.observer = new Observer(world, config, options);
    this.serviceFiles = serviceFiles;
  }

  /** Creates a session without warnings about the seed or the version. */
  public Session(World world, NodeConfig config, ServiceFiles serviceFiles, RunOptions options) {
    this(
        world,
        config,
        serviceFiles,
        new Remarks(List.of(), TemplateNotes.NONE, Optional.empty()),
        VersionNotes.NONE,
        options);
  }

  public World world() {
    return world;
  }

  /** Returns the spelling of remedies for a reader on this host. */
  public Reader reader() {
    return World.readerOn(world.host(), world.seed());
  }

  public NodeConfig config() {
    return config;
  }

  /**
   * Returns the state of each member of the seed's cluster, or of another cluster if only that one
   * runs.
   *
   * @param question asks for the statuses of all members
   */
  public List<MemberStatus> statuses(Supplier<List<MemberStatus>> question) {
    observer.expectSeedCluster();
    List<MemberStatus> statuses = question.get();
    boolean noneAnswers = statuses.stream().allMatch(status -> status.version().isEmpty());
    if (noneAnswers && !world.cluster().listening(config.members()).isEmpty()) {
      world.cluster().expect(Optional.empty());
      return question.get();
    }
    return statuses;
  }

  /** Returns why etcd denies K3s access although a majority is healthy; empty if it does not. */
  public Optional<Problem> accessProblem() {
    return world.cluster().accessProblem(world.cluster().ownMetrics());
  }

  /** Returns which members are missing if the cluster should work, but has no majority. */
  public Optional<Outage> outage() {
    return Outage.look(world, config, startedMembers());
  }

  /** Returns the members whose first start in this cluster the seed records now. */
  public List<Member> startedMembers() {
    Facts.SeedFacts seed = observer.expectSeedCluster();
    List<String> names =
        seed.marks().stream()
            .filter(
                mark ->
                    mark.state() == Mark.State.STARTED
                        && seed.birth().filter(mark::belongsTo).isPresent())
            .map(Mark::name)
            .toList();
    return config.members().stream()
        .filter(member -> names.contains(member.name().value()))
        .toList();
  }

  /** Asks these members on their peer ports, and returns why some cannot be reached. */
  public List<PeerFault> faults(List<Member> members) {
    return members.isEmpty()
        ? List.of()
        : PeerFault.among(world.cluster().pages(members), world.host(), config.self());
  }

  /** Returns the members that count for a majority, as this host's etcd lists them. */
  public Voters voters() {
    return Voters.of(config, world.cluster().pages(List.of(config.self())).stream());
  }

  /** Returns the members that etcd has and cluster.yml lacks, if the last plan has seen any. */
  public List<UnlistedMember> unlistedMembers() {
    return Evidence.of(facts, config).voters().hasUnlisted()
        ? UnlistedMember.among(world.cluster().statusesOfAll(), config.spec())
        : List.of();
  }

  /**
   * Returns what to do if some members still run a cluster that was given up, beside the new one.
   *
   * @param statuses the members of one of the two clusters; a host that is up but not healthy there
   *     may belong to the other
   */
  public Optional<Refusal> twoClusters(List<MemberStatus> statuses) {
    long healthy =
        statuses.stream()
            .filter(status -> status.hasLeader() && status.member().isIn(config.spec()))
            .count();
    if (healthy >= config.members().size()) {
      return Optional.empty();
    }
    List<Member> up = world.cluster().listening(config.members());
    return up.size() <= healthy
        ? Optional.empty()
        : TwoClusters.among(world.cluster().lineages(up), observer.expectSeedCluster(), config);
  }

  /** Returns the certificates that expire soon. */
  public List<Remedy> expiringCertificates() {
    return world.certificates().check(config, Certificates.Depth.UNCHANGED).expiring();
  }

  /** Returns the age of the snapshots that cron takes on this host. */
  public SnapshotAge snapshots(List<String> damaged) {
    return SnapshotAge.look(world.host(), config, damaged, world.clock().now());
  }

  /**
   * Observes the host and plans.
   *
   * @throws BadInput if something is wrong with the seed or the host, so that no plan can be made
   */
  public Plan plan() {
    Plan plan = withAlarmSteps(observeAndPlan(Planner::plan));
    if (!hasSeedPassed) {
      plan = new SeedCheck(world, config, facts).judge(plan);
      hasSeedPassed = plan.refusal().isEmpty();
    }
    boolean foundsCluster =
        facts.quorum().isEmpty()
            && plan.changes().stream()
                .anyMatch(FirstStartChange.PermitFirstStart.class::isInstance);
    // A cluster that runs already is repaired whatever its addresses are.
    if (foundsCluster) {
      BadInput.throwIfAny(remarks.address().stream().toList());
    }
    return plan;
  }

  /** Returns a wrong address in this host's own line, which explains its other problems. */
  public Optional<Problem> mistypedOwnAddress() {
    return SeedCheck.ofOwnAddress(world, config).map(Refusal::asProblem);
  }

  private Plan withAlarmSteps(Plan plan) {
    boolean isRefusedByAlarm =
        plan.refusal().isPresent()
            && plan.refusal().get().remedies().equals(List.of(AlarmAdvice.SEE_STEPS));
    if (!isRefusedByAlarm) {
      return plan;
    }
    return plan.refusedInstead(
        plan.refusal().get().withRemedies(alarmSteps(facts.statuses().toList())));
  }

  /** Returns the steps that clear the alarms in these statuses. */
  public List<Remedy> alarmSteps(List<MemberStatus> statuses) {
    return new AlarmSteps(statuses, config, world.releases()::newestOf).all();
  }

  /** Plans, and if there is nothing to change, compares the members' data as a run would do. */
  public Plan planWithData() {
    Plan plan = plan();
    return plan.isEmpty() && facts.whyNotHealthy(config).isEmpty() && hasWrongData(false)
        ? plan()
        : plan;
  }

  /**
   * Compares the members' data. If a majority has other data than this member, returns true, and
   * the next plan replaces this member's data.
   *
   * @param mayWrite whether a file may be written on this host, to remember that the data was
   *     compared
   */
  boolean hasWrongData(boolean mayWrite) {
    return consistencyCheck().whyDataIsWrong(mayWrite).filter(this::suspect).isPresent();
  }

  /** Returns the check for the etcd process that was observed last. */
  public ConsistencyCheck consistencyCheck() {
    return new ConsistencyCheck(world, config, facts.service().pids());
  }

  /**
   * Plans only what differs on this host: its files, accounts and services, not its membership.
   *
   * @param dataReplaced whether the data on this host is about to be replaced
   */
  Plan planHostOnly(boolean dataReplaced) {
    return observeAndPlan((facts, desired) -> Planner.planHostOnly(facts, desired, dataReplaced));
  }

  /**
   * Observes the host and plans. Free space is looked up only if something has to be written: that
   * takes time, and most runs change nothing.
   */
  private Plan observeAndPlan(BiFunction<Facts, DesiredState, Plan> planner) {
    facts = observer.observe();
    Optional<Refusal> diskless = VolatileRoot.of(world.host()).flatMap(root -> root.refusal(facts));
    if (diskless.isPresent()) {
      return Plan.refused(diskless.get(), List.of());
    }
    if (!facts.environment().mounts().isEmpty()) {
      return plan(planner);
    }
    try {
      Plan plan = plan(planner);
      if (plan.changes().isEmpty()) {
        return plan;
      }
    } catch (BadInput e) {
      // Plan again with the mounts known, so that all problems are reported together.
    }
    facts = observer.withMounts(facts);
    return plan(planner);
  }

  private Plan plan(BiFunction<Facts, DesiredState, Plan> planner) {
    return planner.apply(facts, DesiredState.of(config, facts, serviceFiles));
  }

  /**
   * Marks this member's data as damaged: from now on, each plan replaces it, even if its etcd
   * claims to be healthy.
   *
   * @return false if the ID of this member is unknown, so that nothing can be marked
   */
  boolean suspect(String why) {
    Optional<EtcdId> own = facts.data().id().or(this::idInCluster);
    own.ifPresent(id -> observer.suspect(new Observer.Suspicion(id, why)));
    return own.isPresent();
  }

  /** Asks the cluster for this member's ID, in case the data does not tell. */
  private Optional<EtcdId> idInCluster() {
    return world.cluster().statuses().stream()
        .map(MemberStatus::member)
        .filter(member -> member.name().equals(config.self().name().value()))
        .map(ListedMember::id)
        .findFirst();
  }

  void apply(Change change) {
    world.report().applying(change);
    change.apply(world);
  }

  HealthCheck healthCheck() {
    return new HealthCheck(world, config, facts.isVoter(config));
  }

  /** Returns what was observed for the last plan. */
  public Facts facts() {
    return facts;
  }

  public Remarks remarks() {
    return remarks;
  }

  /** Returns none during an alarm, whose steps name the only upgrade that is possible then. */
  public VersionNotes versionNotes() {
    boolean hasAlarm =
        facts != null && (facts.health().alarm() || !Alarm.of(facts.statuses().toList()).isEmpty());
    return hasAlarm ? VersionNotes.NONE : versionNotes;
  }

  /** Returns all warnings: about the etcd version, the seed and the host, and those of the plan. */
  public List<Remedy> warnings(Plan plan) {
    List<Remedy> warnings = new ArrayList<>(versionNotes().warnings());
    remarks.warnings().stream().map(Remedy::of).forEach(warnings::add);
    remarks.addressWarning().ifPresent(warnings::add);
    ReplacedSettings.warnings(world.host(), facts, config).stream()
        .map(Remedy::of)
        .forEach(warnings::add);
    VolatileRoot.of(world.host())
        .filter(root -> root.refusal(facts).isEmpty())
        .map(root -> Remedy.of(root.warning()))
        .ifPresent(warnings::add);
    warnings.addAll(plan.warnings());
    return warnings;
  }
}
