package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.UpdateReminder;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The lines about backups, volumes, alerts, spare cards, updates and certificates. */
final class ClusterFacts {
  private static final String UNKNOWN = "unknown";

  private final Session session;
  private final OwnersCommands commands;
  private final Instant now;
  private final List<Overview.Fact> facts = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /**
   * @param records empty if etcd gave none
   * @param members the vitals of the members that gave some
   * @param spares the names of the spare cards
   */
  ClusterFacts(
      Session session,
      Optional<ClusterRecords> records,
      List<Vitals> members,
      List<String> spares,
      OwnersCommands commands) {
    this.session = session;
    this.commands = commands;
    this.now = session.world().clock().now();
    backup(members.stream().filter(Vitals::listsBackups).toList());
    records
        .map(ClusterRecords::volumes)
        .ifPresentOrElse(this::volumes, () -> add("volumes", UNKNOWN));
    add(
        "alerts",
        session.world().seed().read(Seed.ALERT).isPresent()
            ? "on"
            : "not set up: " + commands.of("up --alert"));
    if (!commands.isOnPi()) {
      String cards =
          spares.isEmpty() ? "none: " + commands.of("card --spare") : String.join(", ", spares);
      facts.add(new Overview.Fact("spareCard", "spare card", cards, Optional.empty()));
    }
    updates(records.map(ClusterRecords::systems).orElse(List.of()));
    certificate();
  }

  List<Overview.Fact> facts() {
    return facts;
  }

  List<Finding> findings() {
    return findings;
  }

  private void add(String label, String text) {
    add(label, text, Optional.empty());
  }

  private void add(String label, String text, Optional<Instant> time) {
    facts.add(new Overview.Fact(label, label, text, time));
  }

  private void warn(String text, String remedy) {
    findings.add(new Finding(Finding.Severity.WARNING, text, remedy));
  }

  private void backup(List<Vitals> members) {
    SnapshotSchedule schedule = session.config().spec().snapshots();
    if (commands.isOnPi() || !schedule.isOn()) {
      SnapshotAge own = session.snapshots();
      add("backup", own.words(), own.newest());
      if (own.late()) {
        warn(
            "the last two backups of %s are missing".formatted(session.config().self().name()),
            own.remedy());
      }
      return;
    }
    Optional<Vitals> newest =
        members.stream()
            .filter(pi -> pi.backupAge().isPresent())
            .min(Comparator.comparing(pi -> pi.backupAge().orElseThrow()));
    Optional<Duration> age = newest.flatMap(Vitals::backupAge);
    Duration longest = schedule.every().multipliedBy(2);
    List<String> late =
        members.stream()
            .filter(
                pi ->
                    pi.backupAge()
                        .or(pi::installationAge)
                        .filter(time -> time.compareTo(longest) > 0)
                        .isPresent())
            .map(Vitals::host)
            .toList();
    String none =
        members.isEmpty()
            ? "not asked"
            : late.isEmpty() ? "none yet, the first is taken within an hour" : "none";
    add(
        "backup",
        newest
            .map(pi -> "%s ago, on %s".formatted(OverviewScreen.span(age.orElseThrow()), pi.host()))
            .orElse(none),
        age.map(now::minus));
    if (!late.isEmpty()) {
      warn(
          "the last two backups of %s are missing".formatted(String.join(", ", late)),
          "on %s: sh -x %s".formatted(late.get(0), Layout.SNAPSHOT_SCRIPT));
    }
  }

  private void volumes(VolumeStatus volumes) {
    List<Instant> good =
        volumes.rows().stream().flatMap(row -> row.good().stream()).sorted().toList();
    Optional<Instant> oldest = good.stream().findFirst();
    String text =
        "%d of %d copied".formatted(good.size(), volumes.rows().size())
            + oldest.map(time -> ", the oldest " + SnapshotAge.age(time, now)).orElse("");
    if (volumes.rows().isEmpty()) {
      text = volumes.isKnown() ? "none" : UNKNOWN;
    } else if (volumes.rows().stream().allMatch(row -> row.trouble().equals(VolumeStatus.OFF))) {
      text = "not copied: " + commands.of("up --volume-copies on");
    } else if (good.size() < volumes.rows().size()) {
      text += "; why: status --verbose";
    }
    add("volumes", text, oldest);
    Finding.Severity severity =
        volumes.isKnown() ? Finding.Severity.WARNING : Finding.Severity.UNKNOWN;
    volumes
        .problems()
        .forEach(
            problem ->
                findings.add(
                    new Finding(
                        severity, problem, commands.of(volumes.isKnown() ? "volume copy" : "up"))));
  }

  private void updates(List<SystemNote> notes) {
    Optional<LocalDate> oldest =
        notes.stream().flatMap(note -> note.updated().stream()).min(Comparator.naturalOrder());
    add(
        "updates",
        oldest.map("the oldest Alpine is of %s"::formatted).orElse(UNKNOWN),
        oldest.map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant()));
    findings.addAll(
        new UpdateReminder(notes, LocalDate.ofInstant(now, ZoneOffset.UTC), commands).findings());
  }

  private void certificate() {
    NodeConfig config = session.config();
    List<String> files =
        (commands.isOnPi() ? List.of(config.self()) : config.members())
            .stream()
                .flatMap(
                    member ->
                        SeedCertificates.toCreate(
                            session.world().seed(), config.spec(), member.name())
                            .all()
                            .stream())
                .filter(file -> !Seed.isSecret(file))
                .distinct()
                .toList();
    Optional<Certificates.End> first = session.world().certificates().firstToEnd(files);
    add("certificate", first.map(this::words).orElse(UNKNOWN), first.map(Certificates.End::time));
    if (first.isEmpty()) {
      findings.add(
          new Finding(
              Finding.Severity.UNKNOWN,
              "no certificate in the seed could be read",
              commands.of("certs check")));
    }
    first
        .filter(end -> end.time().isBefore(now.plus(Certificates.NOTICE)))
        .ifPresent(
            end ->
                findings.add(
                    new Finding(
                        end.time().isBefore(now)
                            ? Finding.Severity.FAILURE
                            : Finding.Severity.WARNING,
                        "the certificate " + words(end),
                        commands.of(files.contains(end.file()) ? "certs renew" : "up"))));
  }

  private String words(Certificates.End end) {
    return "%s %s on %s"
        .formatted(
            end.file().replaceFirst(".*/", ""),
            end.time().isBefore(now) ? "ended" : "ends",
            LocalDate.ofInstant(end.time(), ZoneOffset.UTC));
  }
}
