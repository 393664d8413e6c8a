package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.MarkWriter;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.LastWriter;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether this member may change to another minor version of etcd, or join a cluster that
 * runs another one. Such a step affects the whole cluster, so it depends on the state of every
 * member.
 *
 * @param from the version that wrote the data here; if this member joins, the oldest version that
 *     the others run
 */
record MinorStepRule(Facts facts, NodeConfig config, Direction direction, EtcdVersion from) {
  /**
   * The reasons to refuse, in the order in which they are checked. The first that applies is shown.
   */
  private static final List<Row> ROWS =
      List.of(
          new Row(Set.of(Direction.JOIN), MinorStepRule::isOlderThanAll),
          new Row(
              Set.of(Direction.UP, Direction.BACK, Direction.JOIN),
              MinorStepRule::skipsMinorVersion),
          new Row(Set.of(Direction.UP, Direction.BACK), MinorStepRule::isUnattended),
          new Row(Set.of(Direction.UP), MinorStepRule::hasNoQuorum),
          new Row(Set.of(Direction.UP), MinorStepRule::hasAlarm),
          new Row(Set.of(Direction.UP), MinorStepRule::hasLearner),
          new Row(Set.of(Direction.UP), MinorStepRule::hasUnhealthyMember),
          new Row(Set.of(Direction.UP, Direction.JOIN), MinorStepRule::hasOutdatedMember),
          new Row(Set.of(Direction.BACK), MinorStepRule::isTargetTooOld),
          new Row(Set.of(Direction.BACK), MinorStepRule::isDataTooNew));

  /** The kinds of steps. */
  enum Direction {
    /** A member with data goes to a later minor version. */
    UP,
    /** A member with data goes back to an earlier minor version. */
    BACK,
    /** A member without data joins others that run another minor version. */
    JOIN
  }

  private record Row(Set<Direction> directions, Function<MinorStepRule, Optional<Refusal>> why) {}

  /**
   * Returns why the step is refused; empty if it is allowed, or if the minor version stays the
   * same.
   */
  static Optional<Refusal> refusal(Facts facts, NodeConfig config) {
    Optional<MinorStepRule> rule = of(facts, config);
    return ROWS.stream()
        .flatMap(
            row -> rule.filter(r -> row.directions.contains(r.direction)).flatMap(row.why).stream())
        .findFirst();
  }

  /**
   * Returns the changes to make before the other version is installed: after that, any restart of
   * etcd would be the step.
   */
  static List<Change> before(Facts facts, NodeConfig config) {
    Optional<MinorStepRule> step =
        of(facts, config).filter(rule -> rule.direction != Direction.JOIN);
    if (step.isEmpty()) {
      return List.of();
    }
    Change snapshot = FileChange.TakeSnapshot.before(step.get().step(), facts);
    return step.get().direction == Direction.BACK
        ? List.of(snapshot, note(step.get().wanted()))
        : List.of(snapshot);
  }

  private static Optional<MinorStepRule> of(Facts facts, NodeConfig config) {
    EtcdVersion wanted = config.release().version();
    boolean hasData = facts.data().kind() == Facts.Data.Kind.VALID;
    Optional<EtcdVersion> from =
        hasData
            ? facts.data().writer().map(LastWriter::version)
            : running(facts).min(Comparator.naturalOrder());
    return from.filter(version -> !version.isOfSameMinor(wanted))
        .map(
            version -> {
              Direction withData = wanted.isOfEarlierMinor(version) ? Direction.BACK : Direction.UP;
              return new MinorStepRule(facts, config, hasData ? withData : Direction.JOIN, version);
            });
  }

  /**
   * Returns the note that lets an older etcd start with restored data, if a newer one ran here
   * before.
   */
  static Optional<Change> beforeOtherData(Facts facts, NodeConfig config) {
    EtcdVersion wanted = config.release().version();
    return facts
        .file(Layout.DATA_VERSION)
        .content()
        .flatMap(noted -> EtcdVersion.read(noted.text()))
        .filter(wanted::isOfEarlierMinor)
        .map(any -> note(wanted));
  }

  private static Change note(EtcdVersion reader) {
    return new FileChange.WriteFile(
        new NodeFile(Layout.DATA_VERSION, Content.of(reader + "\n"), MarkWriter.OWNERSHIP),
        "note that etcd %s can read the data".formatted(reader));
  }

  private EtcdVersion wanted() {
    return config.release().version();
  }

  private String step() {
    return "etcd %s → %s".formatted(from, wanted());
  }

  private Optional<Refusal> isOlderThanAll() {
    return Optional.of(
            Refusal.stands(
                "the members run etcd %s, and a new member with etcd %s cannot join them"
                    .formatted(from, wanted().series()),
                "set `version: \"%s\"` under etcd: in cluster.yml, then run again".formatted(from)))
        .filter(any -> wanted().isOfEarlierMinor(from));
  }

  private Optional<Refusal> skipsMinorVersion() {
    EtcdVersion higher = direction == Direction.BACK ? from : wanted();
    EtcdVersion lower = direction == Direction.BACK ? wanted() : from;
    Optional<EtcdVersion> floor = MinorStep.into(higher).map(MinorStep::floor);
    if (floor.isEmpty()) {
      return because(
          true,
          "this program does not know that step",
          Remedy.of("follow etcd's own upgrade guide, from one minor version to the next"));
    }
    return because(
        !floor.get().isOfSameMinor(lower),
        "etcd cannot skip a minor version",
        Remedy.of(
            "write a version of %s into cluster.yml first, and run %s on each host",
            floor.get().series(), Remedy.PROGRAM),
        Remedy.of(withUp()));
  }

  private Optional<Refusal> isUnattended() {
    return because(
        facts.options().unattended(),
        "a run with --unattended does not change the minor version",
        Remedy.of("run %s yourself, without --unattended", Remedy.PROGRAM),
        Remedy.of(withUp()));
  }

  private Optional<Refusal> hasNoQuorum() {
    return notYet(
        facts.quorum().isEmpty(), "no quorum is reachable", List.of(), Refusal.SEE_STATUS);
  }

  private Optional<Refusal> hasAlarm() {
    return AlarmAdvice.refusal(facts.statuses().toList())
        .map(
            alarm ->
                Refusal.stands(
                    "%s: not possible while there is an alarm; %s"
                        .formatted(step(), alarm.reason()),
                    alarm.evidence(),
                    alarm.remedies()));
  }

  private Optional<Refusal> hasLearner() {
    List<MemberStatus> learners =
        facts.statuses().filter(s -> s.member().learner()).limit(1).toList();
    return notYet(
        !learners.isEmpty(),
        names(learners) + " is still joining, and has to finish that first",
        List.of(),
        Remedy.of("run %s there, with the version that the others run", Remedy.PROGRAM));
  }

  private Optional<Refusal> hasUnhealthyMember() {
    List<MemberStatus> unhealthy = facts.statuses().filter(status -> !status.hasLeader()).toList();
    return notYet(
        !unhealthy.isEmpty(),
        "every member has to be healthy first, but %s %s not"
            .formatted(names(unhealthy), unhealthy.size() == 1 ? "is" : "are"),
        unhealthy.stream()
            .map(s -> s.member().label() + ": " + String.join(", ", s.errors()))
            .toList(),
        Remedy.of("repair %s first, with the version that ran there", names(unhealthy)));
  }

  /**
   * An old patch release may leave the data in a state in which the new minor version does not
   * start.
   */
  private Optional<Refusal> hasOutdatedMember() {
    EtcdVersion floor = MinorStep.into(wanted()).orElseThrow().floor();
    List<MemberStatus> below =
        facts
            .statuses()
            .filter(s -> EtcdVersion.read(s.version()).filter(this::isTooOld).isPresent())
            .toList();
    return because(
        !below.isEmpty(),
        "each member has to run %s or a later %s first, but %s %s"
            .formatted(
                floor, floor.series(), names(below), below.size() == 1 ? "does not" : "do not"),
        below.stream().map(s -> s.member().label() + " runs " + s.version()).toList(),
        Remedy.of(
            "write such a version into cluster.yml first, and run %s on each host", Remedy.PROGRAM),
        Remedy.of(withUp()));
  }

  private boolean isTooOld(EtcdVersion version) {
    return version.isOfEarlierMinor(wanted()) && !MinorStep.isSafe(version, wanted());
  }

  /** Going back is only known to work with the releases from which a step forward is safe. */
  private Optional<Refusal> isTargetTooOld() {
    EtcdVersion floor = MinorStep.into(from).orElseThrow().floor();
    return because(
        !MinorStep.isSafe(from, wanted()),
        "going back is only possible to %s or a later %s".formatted(floor, floor.series()),
        Remedy.of(
            "write such a version into cluster.yml first; from there you can change to any other"));
  }

  /**
   * While at least one member runs the older version, all members keep their data readable for it.
   * After that, only etcd itself can convert the data back (`etcdctl downgrade`), and reports when
   * that is done.
   */
  private Optional<Refusal> isDataTooNew() {
    boolean readable =
        Stream.concat(
                running(facts), facts.data().writer().flatMap(LastWriter::readableBy).stream())
            .anyMatch(version -> !wanted().isOfEarlierMinor(version));
    String series = wanted().series();
    return because(
        !readable,
        "every member runs %s by now, and an older etcd cannot read its data"
            .formatted(from.series()),
        Remedy.of("on one host: etcdctl downgrade enable " + series),
        Remedy.here(
            "wait until STORAGE VERSION is %s for each: ".formatted(series),
            "etcdctl endpoint status --cluster -w table"),
        Remedy.of("then run %s on one host after the other", Remedy.PROGRAM),
        Remedy.of("or go back to a snapshot from before: %s", Remedy.program("snapshot list")));
  }

  /** Refuses with the version that wrote the data as evidence: most reasons depend on it. */
  private Optional<Refusal> because(boolean applies, String why, Remedy... ways) {
    List<String> writer = facts.data().writer().map(LastWriter::evidence).stream().toList();
    return because(applies, why, writer, ways);
  }

  private Optional<Refusal> because(
      boolean applies, String why, List<String> evidence, Remedy... ways) {
    Refusal refusal = Refusal.stands(step() + ": " + why, evidence, ways);
    return Optional.of(refusal).filter(any -> applies);
  }

  private Optional<Refusal> notYet(
      boolean applies, String why, List<String> evidence, Remedy remedy) {
    Remedy remedyHere = Remedy.of("%s; then run %s here again", remedy, Remedy.PROGRAM);
    Refusal refusal = Refusal.mayPass(step() + ": " + why, evidence, remedyHere);
    return Optional.of(refusal).filter(any -> applies);
  }

  private String withUp() {
    return "or, if you have ssh, let `up` do all steps, on the machine that has the seed: java -jar"
        + " etcd-bootstrap.jar"
        + " up --etcd %s".formatted(wanted());
  }

  /** Returns the versions of all members that answer. */
  private static Stream<EtcdVersion> running(Facts facts) {
    return facts.statuses().flatMap(status -> EtcdVersion.read(status.version()).stream());
  }

  private static String names(List<MemberStatus> statuses) {
    return statuses.stream()
        .map(status -> status.member().label())
        .collect(Collectors.joining(", "));
  }
}
