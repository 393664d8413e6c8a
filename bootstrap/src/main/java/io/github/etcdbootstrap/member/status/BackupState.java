package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The age of the backups on the members' Pis. */
record BackupState(Session session, List<KnownPi> pis, Reader reader) {
  /** cron takes a backup that is due at the next full hour. */
  private static final Duration TIME_TO_CATCH_UP = Duration.ofMinutes(65);

  private SnapshotSchedule schedule() {
    return session.config().spec().snapshots();
  }

  private Instant now() {
    return session.world().clock().now();
  }

  private List<KnownPi> asked() {
    return pis.stream()
        .filter(pi -> pi.member().isPresent() && pi.vitals().filter(Vitals::isByRoot).isPresent())
        .toList();
  }

  Overview.Fact fact() {
    List<Vitals> members = KnownPi.vitalsOf(asked()).toList();
    if (reader.isOnPi() || !schedule().isOn()) {
      SnapshotAge own = session.snapshots(members.stream().flatMap(BackupState::damaged).toList());
      return fact(own.words(), own.newest());
    }
    Optional<Vitals> newest =
        members.stream()
            .filter(pi -> pi.backupAge().isPresent())
            .min(Comparator.comparing(pi -> pi.backupAge().orElseThrow()));
    if (newest.isPresent()) {
      Duration age = newest.get().backupAge().orElseThrow();
      String text = "%s ago, on %s".formatted(OverviewScreen.span(age), newest.get().host());
      return fact(text, Optional.of(now().minus(age)));
    } else if (members.isEmpty()) {
      return fact("not asked", Optional.empty());
    }
    boolean isAnyLate =
        members.stream()
            .anyMatch(pi -> isLate(pi) || pi.files().damagedSnapshots().findAny().isPresent());
    return fact(
        isAnyLate ? "none" : "none yet, the first is taken within an hour", Optional.empty());
  }

  private static Overview.Fact fact(String text, Optional<Instant> time) {
    return new Overview.Fact("backup", "snapshot", Remedy.of(text), time);
  }

  /** Returns the scheduled snapshots that the Pi or its last `verify` has found damaged. */
  private static Stream<String> damaged(Vitals vitals) {
    Stream<String> verified =
        vitals
            .problemsOfVerify()
            .filter(line -> line.startsWith(SnapshotAge.DAMAGED))
            .map(line -> line.substring(SnapshotAge.DAMAGED.length()));
    return Stream.concat(vitals.files().damagedSnapshots(), verified)
        .filter(Layout::isScheduledSnapshot);
  }

  private boolean isLate(Vitals vitals) {
    Duration longest = schedule().every().multipliedBy(2);
    return schedule().isOn()
        && vitals
            .backupAge()
            .or(vitals::installationAge)
            .filter(age -> age.compareTo(longest) > 0)
            .isPresent();
  }

  List<Finding> findings() {
    Findings findings = new Findings();
    for (KnownPi pi : asked()) {
      Vitals vitals = pi.vitals().orElseThrow();
      Remedy take = pi.shell("take one now: ", Layout.SNAPSHOT_SCRIPT.value());
      Optional<String> damaged = damaged(vitals).findFirst();
      if (damaged.isPresent() && schedule().isOn()) {
        findings.add(
            FindingKind.DAMAGED_SNAPSHOT,
            Severity.WARNING,
            "a snapshot on %s is damaged: " + damaged.get(),
            pi,
            take);
      } else if (isLate(vitals) && !hasKnownCause(pi, vitals)) {
        boolean hasJustStarted =
            vitals.uptime().filter(up -> up.compareTo(TIME_TO_CATCH_UP) < 0).isPresent();
        findings.add(
            FindingKind.SNAPSHOTS,
            hasJustStarted ? Severity.NOTE : Severity.WARNING,
            "the last two snapshots of %s are missing",
            pi,
            take);
      }
    }
    return findings.all();
  }

  /** The cause has a finding of its own. A backup by hand would only hide it for a day. */
  private boolean hasKnownCause(KnownPi pi, Vitals vitals) {
    return !pi.hasLeader()
        || PiFindings.hasOtherTime(vitals, now())
        || vitals.hasSnapshotTrouble()
        || vitals.hasCronProblem()
        || !new PiFiles(vitals).isProgram(Layout.SNAPSHOT_SCRIPT);
  }
}
