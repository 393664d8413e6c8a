package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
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
import java.util.stream.Stream;

/** The lines about volumes, alerts, spare cards and updates, and what is wrong with them. */
final class ClusterFacts {
  private static final String UNKNOWN = "unknown";

  /** The nightly copy that a Pi has missed while it was off begins at the next full hour. */
  private static final Duration TIME_TO_CATCH_UP = Duration.ofHours(3);

  private final List<KnownPi> pis;
  private final Reader reader;
  private final Instant now;
  private final List<Overview.Fact> facts = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /**
   * @param records empty if etcd gave none
   * @param spares the names of the spare cards
   */
  ClusterFacts(
      Session session,
      Optional<ClusterRecords> records,
      List<KnownPi> pis,
      List<String> spares,
      Reader reader) {
    this.pis = pis;
    this.reader = reader;
    this.now = session.world().clock().now();
    records
        .map(ClusterRecords::volumes)
        .ifPresentOrElse(this::volumes, () -> add("volumes", Remedy.of(UNKNOWN)));
    add(
        "alerts",
        session.world().seed().read(Seed.ALERT).isPresent()
            ? Remedy.of("on")
            : Remedies.SET_UP_ALERTS.after("not set up: "));
    if (!reader.isOnPi()) {
      Remedy none =
          SpareCards.areUnknown(session.world().seed())
              ? Remedy.of("unknown here: copy seed/spare-cards from your other machine")
              : Remedies.needingUp("card --spare").after("none: ");
      Remedy cards = spares.isEmpty() ? none : Remedy.of(String.join(", ", spares));
      facts.add(new Overview.Fact("spareCard", "spare card", cards, Optional.empty()));
    }
    updates(records.map(ClusterRecords::systems).orElse(List.of()));
    records.stream().flatMap(all -> all.disks().stream()).forEach(this::wornDisk);
  }

  List<Overview.Fact> facts() {
    return facts;
  }

  List<Finding> findings() {
    return findings;
  }

  private void add(String label, Remedy text) {
    add(label, text, Optional.empty());
  }

  private void add(String label, Remedy text, Optional<Instant> time) {
    facts.add(new Overview.Fact(label, label, text, time));
  }

  private void wornDisk(DiskWarning disk) {
    Remedy replace = Remedies.replaceCard(disk.member());
    findings.add(
        new Finding(FindingKind.WORN_CARD, Finding.Severity.WARNING, disk.text(), replace));
  }

  private void volumes(VolumeStatus volumes) {
    List<Instant> good =
        volumes.rows().stream().flatMap(row -> row.good().stream()).sorted().toList();
    Optional<Instant> oldest = good.stream().findFirst();
    Remedy text =
        Remedy.of(
            "%d of %d copied".formatted(good.size(), volumes.rows().size())
                + oldest.map(time -> ", the oldest " + SnapshotAge.age(time, now)).orElse(""));
    if (volumes.rows().isEmpty()) {
      text = Remedy.of(volumes.isKnown() ? "none" : UNKNOWN);
    } else if (volumes.rows().stream().allMatch(row -> row.trouble().equals(VolumeStatus.OFF))) {
      text = Remedies.needingUp("up --volume-copies on").after("not copied: ");
    } else if (good.size() < volumes.rows().size()) {
      text = text.then("; why: status --verbose");
    }
    add("volumes", text, oldest);
    Finding.Severity severity =
        volumes.isKnown() ? Finding.Severity.WARNING : Finding.Severity.UNKNOWN;
    Remedy remedy = volumes.isKnown() ? Remedies.needingUp("volume copy") : Remedies.NEEDS_UP;
    boolean isCatchingUp = KnownPi.haveJustBooted(pis, TIME_TO_CATCH_UP);
    for (VolumeStatus.Finding problem : volumes.findings()) {
      if (problem.isProblem() && !isOfLeftoverNode(problem, volumes)) {
        Problem why = new Problem(problem.text(), remedy);
        if (problem.stranded().isPresent()) {
          why =
              problem
                  .stranded()
                  .get()
                  .problem(pis.stream().flatMap(pi -> pi.member().stream()).toList());
        }
        Finding found = new Finding(FindingKind.VOLUMES, severity, why.cause(), why.remedy());
        // A Pi has several volumes and stores. The headline names them, and stays the same.
        found = found.about(Integer.toHexString(found.headline().hashCode()));
        findings.add(
            isCatchingUp && problem.isOverdue()
                ? found.withSeverity(Finding.Severity.NOTE)
                : found);
      }
    }
  }

  /** A node that no Pi has any more needs no copies, unless volumes are bound to it. */
  private boolean isOfLeftoverNode(VolumeStatus.Finding problem, VolumeStatus volumes) {
    return !problem.node().isEmpty()
        && Stream.concat(
                KnownPi.nodesOf(pis).stream().map(K3sNode::name),
                volumes.rows().stream().map(VolumeStatus.Row::node))
            .noneMatch(problem.node()::equals);
  }

  private void updates(List<SystemNote> stored) {
    SystemStates states =
        new SystemStates(stored, pis, LocalDate.ofInstant(now, ZoneOffset.UTC), reader);
    List<SystemNote> notes = states.current();
    Optional<LocalDate> oldest =
        notes.stream().flatMap(note -> note.updated().stream()).min(Comparator.naturalOrder());
    add(
        "updates",
        Remedy.of(oldest.map("the oldest Alpine is of %s"::formatted).orElse(UNKNOWN)),
        oldest.map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant()));
    findings.addAll(states.findings());
  }
}
