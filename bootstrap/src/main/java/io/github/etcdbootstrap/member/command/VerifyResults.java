package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.DataComparison;
import io.github.etcdbootstrap.member.plan.DiskLatency;
import io.github.etcdbootstrap.member.plan.DiskTrouble;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.ServedCertificates;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.status.LastVerify;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of all checks.
 *
 * @param served the certificates that a healthy member presents
 * @param data the comparison with the other members; only for a healthy member that has some
 * @param unlisted the members that have run, and that cluster.yml lacks
 * @param damaged the names of the snapshots that cannot be read
 * @param volumes what is wrong with the copies of K3s' volumes
 */
record VerifyResults(
    Session session,
    Plan plan,
    Optional<ServedCertificates> served,
    Optional<DataComparison> data,
    List<ListedMember> neverStarted,
    List<UnlistedMember> unlisted,
    SnapshotAge snapshots,
    List<String> damaged,
    List<String> volumes) {

  /**
   * @param isThorough true to read the newest snapshot too
   */
  static VerifyResults look(Session session, Plan plan, boolean isThorough) {
    boolean hasScript =
        plan.refusal().isEmpty()
            && plan.changes().stream()
                .noneMatch(change -> change.target().equals(Layout.SNAPSHOT_SCRIPT.value()));
    List<String> damaged =
        isThorough && hasScript && session.config().spec().snapshots().isOn()
            ? SnapshotAge.damaged(session.world().host())
            : List.of();
    Optional<World> healthy =
        Optional.of(session.world()).filter(any -> session.facts().health().healthy());
    Optional<DataComparison> data =
        healthy
            .filter(any -> session.config().members().size() > 1)
            .map(world -> DataComparison.compare(world.cluster(), world.clock()));
    data.filter(
            d ->
                d.verdict() == DataComparison.Verdict.SAME
                    && d.covers(session.config().self().name().value()::equals))
        .ifPresent(same -> session.consistencyCheck().note());
    return new VerifyResults(
        session,
        plan,
        healthy.map(world -> ServedCertificates.look(world, session.config())),
        data,
        session.voters().neverStarted(),
        session.unlistedMembers().stream().filter(UnlistedMember::hasRun).toList(),
        session.snapshots(damaged),
        damaged,
        VolumeStatus.problems(session.world(), session.config()));
  }

  Optional<String> whyNotHealthy() {
    String self = session.config().self().name().value();
    return session
        .facts()
        .whyNotHealthy(session.config())
        .or(
            () ->
                data.filter(d -> d.odd().contains(self))
                    .map(d -> "its data differs from that of the majority"));
  }

  DiskLatency disk() {
    return DiskLatency.measure(session.world().host(), session.config());
  }

  /**
   * Returns a problem with the disk. If its speed was not measured in this run, this writes to it
   * as a test.
   */
  Optional<Problem> diskTrouble(DiskLatency measured) {
    return measured.times().isPresent()
        ? DiskTrouble.of(session.facts().data().mount())
        : DiskTrouble.find(session.world().host(), session.config().dataDir());
  }

  boolean hasNoProblems() {
    return whyNotHealthy().isEmpty() && problems().isEmpty();
  }

  private List<String> problems() {
    List<String> lines = new ArrayList<>();
    plan.refusal().map(Refusal::reason).ifPresent(lines::add);
    if (!plan.changes().isEmpty()) {
      lines.add(LastVerify.DIFFERS + plan.changes().get(0).target());
    }
    served.ifPresent(s -> lines.addAll(s.wrong()));
    differentData().ifPresent(lines::add);
    lines.addAll(uncheckedData());
    neverStarted.forEach(member -> lines.add(member.label() + " was added but never started"));
    unlisted.forEach(member -> lines.add(member.cause()));
    lines.addAll(session.facts().certificates().expired());
    lines.addAll(volumes);
    if (snapshots.late()) {
      lines.add(
          snapshots
              .newest()
              .map(when -> "no snapshot since " + TimeFormat.day(when))
              .orElse("no snapshot is taken"));
    } else {
      snapshots.trouble().ifPresent(lines::add);
    }
    return lines;
  }

  /**
   * Returns the problems for cron, a line each. Details that change from day to day are left out,
   * so that the same problem always has the same line.
   */
  List<String> problemsForCron(Optional<String> slowDisk) {
    List<String> lines = problems();
    session.facts().certificates().expiring().stream()
        .map(RemedyPrinter.PLAIN::text)
        .map(line -> line.replaceFirst(", in \\d+ days", ""))
        .filter(line -> !lines.contains(line))
        .forEach(lines::add);
    slowDisk.ifPresent(lines::add);
    return lines;
  }

  /** Returns what an earlier `verify` has found in data that this one could not compare. */
  List<String> uncheckedData() {
    return LastVerify.uncheckedData(session.world().host(), session.config(), data);
  }

  /** Saves the problems for `status`, and keeps the earlier ones whose check has not run. */
  void save(DiskLatency measured, Optional<String> slowDisk, boolean outlastsBoot) {
    List<String> unchecked = uncheckedData();
    boolean isPartial = served.isEmpty() || plan.refusal().isPresent();
    Predicate<String> stays =
        line -> {
          if (line.startsWith(DataComparison.TITLE)) {
            return unchecked.contains(line);
          } else if (line.equals(LastVerify.SLOW_DISK)) {
            return measured.times().isEmpty();
          }
          return isPartial || line.startsWith(SnapshotAge.DAMAGED) && !plan.isEmpty();
        };
    LastVerify.save(session.world().host(), forStatus(slowDisk), stays, outlastsBoot);
  }

  /** Returns the problems that `status` cannot see by itself. */
  private List<LastVerify.Entry> forStatus(Optional<String> slowDisk) {
    Optional<Refusal> lasting =
        plan.refusal()
            .filter(r -> !r.mayPass() && !r.dependsOnClock())
            .filter(any -> neverStarted.isEmpty() && whyNotHealthy().isEmpty());
    Stream<String> ofProcess =
        Stream.concat(
            lasting.map(Refusal::reason).stream(),
            served.stream().flatMap(s -> s.wrong().stream()));
    return Stream.of(
            plan.changes().stream().flatMap(change -> LastVerify.Entry.of(change).stream()),
            ofProcess.map(LastVerify.Entry::untilRestart),
            damaged.stream()
                .map(
                    name ->
                        LastVerify.Entry.about(
                            Layout.SNAPSHOTS.child(name), SnapshotAge.DAMAGED + name)),
            Stream.concat(differentData().stream(), slowDisk.stream())
                .map(LastVerify.Entry::untilNextVerify))
        .flatMap(some -> some)
        .toList();
  }

  private Optional<String> differentData() {
    return data.filter(d -> d.verdict() == DataComparison.Verdict.DIFFERENT)
        .map(DataComparison::words);
  }

  /** Measures again, because other programs may have used the disk the first time. */
  Optional<String> slowDisk(DiskLatency measured) {
    return Optional.of(LastVerify.SLOW_DISK).filter(any -> measured.tooSlow() && disk().tooSlow());
  }
}
