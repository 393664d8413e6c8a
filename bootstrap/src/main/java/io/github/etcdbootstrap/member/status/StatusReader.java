package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.VersionsInUse;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks etcd and the Pis, and judges their answers.
 *
 * @param spares returns the names of the spare cards
 */
public record StatusReader(
    Session session, PiProbe probe, Supplier<List<String>> spares, OwnersCommands commands) {
  /** A Pi has so long to accept a login and to answer. */
  static final Duration PATIENCE = Duration.ofSeconds(7);

  /** Returns the members and agents. */
  List<String> names() {
    return Stream.concat(
            session.config().members().stream().map(member -> member.name().value()),
            probe.agents().stream())
        .distinct()
        .toList();
  }

  /** Starts to ask all Pis at once. The result waits for those that answer in time. */
  public Supplier<Map<String, PiReading>> askPis() {
    Map<String, CompletableFuture<PiReading>> asked = new HashMap<>();
    for (String name : names()) {
      CompletableFuture<PiReading> reading = new CompletableFuture<>();
      asked.put(
          name,
          reading.completeOnTimeout(PiReading.SILENT, PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
      Daemon.start("status", () -> probe.read(name, false, reading::complete));
    }
    return () ->
        asked.keySet().stream()
            .collect(Collectors.toMap(name -> name, name -> asked.get(name).join()));
  }

  /** Asks everybody once. */
  public Overview read() {
    Supplier<Map<String, PiReading>> readings = askPis();
    MemberStates members = MemberStates.read(session);
    return overview(members, ClusterRecords.read(session, members), readings.get());
  }

  /**
   * Judges the answers.
   *
   * @param records empty if etcd gave none
   */
  public Overview overview(
      MemberStates members, Optional<ClusterRecords> records, Map<String, PiReading> readings) {
    PiRows rows =
        new PiRows(session.config(), members, records, readings, session.world().clock().now());
    List<Overview.Pi> pis = rows.all();
    List<Vitals> vitals =
        pis.stream()
            .filter(pi -> !pi.etcd().isEmpty())
            .flatMap(pi -> pi.reading().vitals().stream())
            .toList();
    ClusterFacts facts = new ClusterFacts(session, records, vitals, spares.get(), commands);
    List<Finding> findings =
        new ArrayList<>(members.findings(commands, silent -> ifOff(silent, vitals)));
    findings.addAll(rows.findings(commands));
    if (records.isEmpty() && members.hasMajority()) {
      findings.add(
          new Finding(
              Finding.Severity.UNKNOWN,
              "etcd gave no answer about K3s and its volumes",
              commands.of("up")));
    }
    records.ifPresent(all -> findings.addAll(findings(all)));
    findings.addAll(facts.findings());
    findings.addAll(notes(members.all()));
    return new Overview(summary(pis), pis, facts.facts(), findings);
  }

  private static String summary(List<Overview.Pi> pis) {
    long members = pis.stream().filter(pi -> !pi.etcd().isEmpty()).count();
    long nodes = pis.stream().filter(pi -> pi.k3s().equals(PiRows.READY)).count();
    return "etcd runs on %d %s".formatted(members, members == 1 ? "Pi" : "Pis")
        + (nodes == 0 ? "" : ", and K3s on " + nodes);
  }

  /** Says what to do before a repair, unless all these Pis are on. */
  private String ifOff(List<String> silent, List<Vitals> answered) {
    if (answered.stream().map(Vitals::host).toList().containsAll(silent)) {
      return "";
    }
    List<String> cards = spares.get();
    return "check power and cable, or put in %s; then: "
        .formatted(
            cards.size() >= silent.size()
                ? Enumeration.and(cards.subList(0, silent.size()))
                : silent.size() == 1 ? "a new card" : "new cards");
  }

  private List<Finding> findings(ClusterRecords records) {
    return Stream.concat(
            records.disks().stream()
                .map(
                    disk ->
                        new Finding(
                            Finding.Severity.WARNING,
                            disk.text(),
                            commands.of("host replace-card " + disk.member()))),
            UnfinishedUpgrade.of(records.nodes()).stream()
                .map(
                    upgrade ->
                        new Finding(
                            Finding.Severity.WARNING,
                            "an upgrade of K3s is not finished: " + upgrade.versions(),
                            commands.of("up --k3s --k3s-version " + upgrade.version()))))
        .toList();
  }

  private List<Finding> notes(List<MemberStatus> members) {
    List<Finding> notes = new ArrayList<>();
    List<EtcdVersion> versions =
        members.stream().flatMap(status -> EtcdVersion.read(status.version()).stream()).toList();
    VersionsInUse.note(
            versions,
            members.size(),
            PinnedReleases.load()::newestOf,
            session.world().clock().now(),
            commands)
        .ifPresent(notes::add);
    String shrinkable =
        members.stream()
            .filter(
                status ->
                    new DatabaseSize(status.dbSize(), status.dbSizeInUse()).isWorthShrinking())
            .map(status -> status.member().name())
            .collect(Collectors.joining(", "));
    long quota = session.config().quota();
    if (!shrinkable.isEmpty()) {
      notes.add(
          new Finding(
              Finding.Severity.NOTE,
              "the database of %s is mostly free space".formatted(shrinkable),
              commands.isOnPi()
                  ? "run `etcd-bootstrap defrag` there"
                  : commands.of("cluster defrag")));
    }
    if (members.stream().anyMatch(status -> status.dbSize() > quota / 2)) {
      notes.add(
          new Finding(
              Finding.Severity.NOTE,
              "a database has more than half of the %s to which it may grow"
                  .formatted(MembersTable.size(quota)),
              ""));
    }
    return notes;
  }
}
